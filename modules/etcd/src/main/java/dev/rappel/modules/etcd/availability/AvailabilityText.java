package dev.rappel.modules.etcd.availability;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Formats availability statistics for the terminal and the journal. */
final class AvailabilityText {
    /**
     * The shortest time without a response for which a member is reported as unavailable. Shorter pauses are normal
     * under load.
     */
    private static final Duration MIN_OUTAGE = Duration.ofMillis(250);

    private static final String LEGEND =
            "(gap: the longest time without a successful read; away: the longest downtime of a single member)";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final double MILLIS = 1e3;
    private static final double NANOS_PER_MILLI = 1e6;

    private AvailabilityText() {}

    static String line(PhaseStatistics statistics) {
        return count(statistics.errors + statistics.writeErrors)
                + (statistics.errors + statistics.writeErrors == 1 ? " error" : " errors")
                + ", longest gap "
                + time(statistics.gap)
                + ", p99 "
                + time(statistics.latencies.p99())
                + "  ("
                + count(statistics.probes)
                + " probes)";
    }

    /**
     * Formats a table with one row per phase.
     *
     * @param every the probe interval, which is added to the threshold for reporting a member's gap
     */
    static List<String> table(
            PhaseStatistics total, SequencedMap<String, PhaseStatistics> phases, boolean writes, Duration every) {
        Duration outageThreshold = every.plus(MIN_OUTAGE);
        List<List<String>> rows = new ArrayList<>();
        rows.add(cells(
                writes,
                List.of("phase", "time", "probes", "errors", "longest gap", "p99"),
                List.of("writes", "failed", "longest gap"),
                List.of("elections", "away")));
        phases.forEach((name, statistics) -> rows.add(row(name, statistics, writes, outageThreshold)));
        rows.add(row("all", total, writes, outageThreshold));
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        rows.forEach(row -> {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        List<String> lines = new ArrayList<>();
        rows.forEach(row -> lines.add(formatRow(row, widths)));
        lines.add(LEGEND);
        return lines;
    }

    private static List<String> row(String name, PhaseStatistics statistics, boolean writes, Duration outageThreshold) {
        return cells(
                writes,
                List.of(
                        name,
                        time(Duration.ofNanos(statistics.nanos)),
                        count(statistics.probes),
                        count(statistics.errors),
                        time(statistics.gap),
                        time(statistics.latencies.p99())),
                List.of(count(statistics.writes), count(statistics.writeErrors), time(statistics.writeGap)),
                List.of(
                        count(statistics.leaderChanges),
                        statistics.memberGaps.entrySet().stream()
                                .filter(e -> e.getValue().compareTo(outageThreshold) >= 0)
                                .map(e -> e.getKey() + " " + time(e.getValue()))
                                .collect(Collectors.joining(", "))));
    }

    private static List<String> cells(boolean writes, List<String> reads, List<String> ofWrites, List<String> rest) {
        List<String> cells = new ArrayList<>(reads);
        if (writes) {
            cells.addAll(ofWrites);
        }
        cells.addAll(rest);
        return cells;
    }

    /** Pads a row, aligning text left and numbers right. */
    private static String formatRow(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String blank = " ".repeat(widths[i] - row.get(i).length());
            boolean word = i == 0 || i == widths.length - 1;
            line.append(i == 0 ? "" : "  ").append(word ? row.get(i) + blank : blank + row.get(i));
        }
        return line.toString().stripTrailing();
    }

    static Value.MapValue fields(PhaseStatistics total, SequencedMap<String, PhaseStatistics> phases) {
        List<Value> items = new ArrayList<>();
        phases.forEach((name, statistics) -> items.add(
                numbers(new ResultBuilder().put("phase", name), statistics).fields()));
        return numbers(new ResultBuilder(), total)
                .put("phases", new Value.ListValue(items))
                .fields();
    }

    private static ResultBuilder numbers(ResultBuilder into, PhaseStatistics statistics) {
        ResultBuilder members = new ResultBuilder();
        statistics.memberGaps.forEach((host, gap) -> members.put(host, millis(gap)));
        return into.put("milliseconds", millis(Duration.ofNanos(statistics.nanos)))
                .put("probes", statistics.probes)
                .put("errors", statistics.errors)
                .put("longest_gap_ms", millis(statistics.gap))
                .put("p99_ms", millis(statistics.latencies.p99()))
                .put("writes", statistics.writes)
                .put("write_errors", statistics.writeErrors)
                .put("longest_write_gap_ms", millis(statistics.writeGap))
                .put("elections", statistics.leaderChanges)
                .put("longest_gap_of_members_ms", members.fields());
    }

    private static Value.Int millis(Duration time) {
        return new Value.Int(Math.round(time.toNanos() / NANOS_PER_MILLI));
    }

    /** Formats a duration as {@code 38 ms}, {@code 4.3 s}, {@code 12 s} or {@code 3m 5s}. */
    static String time(Duration time) {
        if (time.compareTo(SECOND) < 0) {
            return Math.round(time.toNanos() / NANOS_PER_MILLI) + " ms";
        } else if (time.toSeconds() < 10) {
            return String.format(Locale.ROOT, "%.1f s", time.toMillis() / MILLIS);
        } else if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        return time.toMinutes() + "m " + time.toSecondsPart() + "s";
    }

    /** Formats a number with spaces between groups of digits, as in {@code 1 240}. */
    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number).replace(',', ' ');
    }
}
