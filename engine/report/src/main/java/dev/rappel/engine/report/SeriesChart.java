package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Charts the metrics of background tasks over time: a curve for each numeric metric, and a marker
 * for each change of a string metric.
 */
record SeriesChart(TimeAxis timeline) {
    private static final double HEIGHT = 40;

    /**
     * The metrics of one background task.
     *
     * @param summary the task's preformatted final summary if it has no table, as a list of at most one element
     * @param table the task's final summary, as a list of at most one element
     * @param key the legend; empty if there are no charts
     */
    record Series(String name, List<String> summary, List<Table> table, List<Chart> charts, List<String> key) {
        Series inRun(String run) {
            return new Series(name + ", run " + run, summary, table, charts, key);
        }
    }

    record Table(List<Cell> headings, List<Row> rows, List<String> notes, String legend) {}

    record Row(List<Cell> cells) {}

    record Cell(String text, boolean numeric) {}

    /**
     * @param levels the labels of the vertical axis, from the top
     */
    record Chart(
            String name, String highest, List<String> levels, String points, List<Mark> marks, List<String> ticks) {}

    record Mark(String x, String text) {}

    List<Series> of(List<Event> events) {
        SequencedMap<String, List<Event.Sampled>> samples = new LinkedHashMap<>();
        Map<String, Event.BackgroundEnded> summaries = new LinkedHashMap<>();
        for (Event event : events) {
            if (event instanceof Event.Sampled sample) {
                samples.computeIfAbsent(sample.name(), _ -> new ArrayList<>()).add(sample);
            } else if (event instanceof Event.BackgroundEnded ended) {
                summaries.put(ended.name(), ended);
                samples.computeIfAbsent(ended.name(), _ -> new ArrayList<>());
            }
        }
        return samples.entrySet().stream()
                .map(one -> series(one.getKey(), Optional.ofNullable(summaries.get(one.getKey())), one.getValue()))
                .filter(series -> !series.summary().isEmpty()
                        || !series.table().isEmpty()
                        || !series.charts().isEmpty())
                .toList();
    }

    private Series series(String name, Optional<Event.BackgroundEnded> ended, List<Event.Sampled> samples) {
        List<Mark> marks = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        Map<String, String> texts = new LinkedHashMap<>();
        SequencedMap<String, List<double[]>> curves = new LinkedHashMap<>();
        for (Event.Sampled sample : samples) {
            double x = timeline.percent(sample.at());
            sample.figures().fields().forEach((metric, value) -> {
                if (value instanceof Value.Text(String text)) {
                    String before = texts.put(metric, text);
                    if (before != null && !before.equals(text)) {
                        String change = label(metric) + " " + before + " → " + text;
                        marks.add(new Mark(TimeAxis.decimal(x), change));
                        changes.add(timeline.clock(sample.at()) + "  " + change);
                    }
                } else {
                    curves.computeIfAbsent(metric, _ -> new ArrayList<>()).add(new double[] {x, number(value)});
                }
            });
        }
        List<Chart> charts = curves.entrySet().stream()
                .filter(curve -> curve.getValue().stream().anyMatch(point -> point[1] != 0))
                .map(curve -> chart(curve.getKey(), curve.getValue(), marks))
                .toList();
        return new Series(
                name,
                ended
                        .filter(end -> end.table().isEmpty() && !end.summary().isEmpty())
                        .map(end -> String.join("\n", end.summary()))
                        .stream()
                        .toList(),
                ended.flatMap(Event.BackgroundEnded::table).map(SeriesChart::table).stream()
                        .toList(),
                charts,
                charts.isEmpty() ? List.of() : List.of(legend(changes)));
    }

    private static Table table(SummaryTable table) {
        return new Table(
                cells(
                        table,
                        table.columns().stream()
                                .map(SummaryTable.Column::heading)
                                .toList()),
                table.rows().stream().map(row -> new Row(cells(table, row))).toList(),
                table.notes(),
                table.legend());
    }

    private static List<Cell> cells(SummaryTable table, List<String> texts) {
        return IntStream.range(0, texts.size())
                .mapToObj(i -> new Cell(texts.get(i), table.columns().get(i).numeric()))
                .toList();
    }

    private static String legend(List<String> changes) {
        return "Shaded: a host was interrupted."
                + (changes.isEmpty() ? "" : " Dashed lines: " + String.join("; ", changes) + ".");
    }

    private Chart chart(String metric, List<double[]> curve, List<Mark> marks) {
        double highest = curve.stream().mapToDouble(point -> point[1]).max().orElse(0);
        double top = axisTop(highest);
        String unit = metric.endsWith("_ms") ? " ms" : "";
        return new Chart(
                label(metric.replaceFirst("_ms$", "")),
                number(highest) + unit,
                Stream.of(top, top / 2, 0.0).map(level -> number(level) + unit).toList(),
                curve.stream()
                        .map(point ->
                                TimeAxis.decimal(point[0]) + "," + TimeAxis.decimal(HEIGHT * (1 - point[1] / top)))
                        .collect(Collectors.joining(" ")),
                marks,
                timeline.ticks());
    }

    /** Returns the smallest round number that is at least {@code highest} and whose half is a whole number. */
    static double axisTop(double highest) {
        double magnitude = Math.pow(10, Math.floor(Math.log10(Math.max(1, highest))));
        return 2 * magnitude * Math.max(1, Math.ceil(highest / magnitude / 2));
    }

    private static double number(Value value) {
        return switch (value) {
            case Value.Int(long number, String _) -> number;
            case Value.Decimal(double number, String _) -> number;
            default -> 0;
        };
    }

    private static String number(double number) {
        return number == Math.rint(number) || number >= 10
                ? Long.toString(Math.round(number))
                : TimeAxis.decimal(number);
    }

    private static String label(String metric) {
        return metric.replace('_', ' ');
    }
}
