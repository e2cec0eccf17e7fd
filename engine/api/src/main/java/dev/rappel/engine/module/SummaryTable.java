package dev.rappel.engine.module;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The results of a {@link BackgroundTask} as formatted cells, which each view lays out in its own way.
 *
 * @param rows the cells of each row, one per column
 * @param legend explains the columns
 * @param notes results that belong to no row
 */
public record SummaryTable(List<Column> columns, List<List<String>> rows, String legend, List<String> notes) {
    public SummaryTable {
        columns = List.copyOf(columns);
        notes = List.copyOf(notes);
        rows = rows.stream().map(List::copyOf).toList();
        int size = columns.size();
        if (rows.stream().anyMatch(row -> row.size() != size)) {
            throw new IllegalArgumentException("each row of a table must have " + size + " cells");
        }
    }

    public SummaryTable(List<Column> columns, List<List<String>> rows, String legend) {
        this(columns, rows, legend, List.of());
    }

    /**
     * @param numeric whether its cells are aligned right
     */
    public record Column(String heading, boolean numeric) {}

    /** Returns the headings and the rows, aligned with spaces. */
    public List<String> lines() {
        List<List<String>> all = Stream.concat(
                        Stream.of(columns.stream().map(Column::heading).toList()), rows.stream())
                .toList();
        String format = IntStream.range(0, columns.size())
                .mapToObj(i -> (columns.get(i).numeric() ? "%" : "%-")
                        + all.stream().mapToInt(row -> row.get(i).length()).reduce(1, Math::max)
                        + "s")
                .collect(Collectors.joining("  "));
        return all.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing())
                .toList();
    }
}
