package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.job.availability.AvailabilityRecorder.PhaseResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats availability statistics for the terminal and the journal. */
final class AvailabilityText {
    private static final String LEGEND =
            "failed: Rappel's own reads that no member in the play answered; gap: the longest time in which one was waiting and none succeeded;"
                    + " p99: 99% were faster; slowest: the longest that one member took while it was up";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final double MILLIS = 1e3;
    private static final double NANOS_PER_MILLI = 1e6;

    private AvailabilityText() {}

    static String line(PhaseStatistics statistics) {
        return count(statistics.errors) + (statistics.errors == 1 ? " failed read" : " failed reads")
                + (statistics.writes == 0 ? "" : ", " + count(statistics.writeErrors) + " of its own writes failed")
                + ", longest gap "
                + time(statistics.gap)
                + ", p99 "
                + time(statistics.p99())
                + "  ("
                + count(statistics.probes)
                + " probes)";
    }

    /** Returns a table with a row for each phase of a roll, for any other in which something happened, and for the run. */
    static SummaryTable table(PhaseStatistics total, List<PhaseResult> phases, boolean writes, String failedWrites) {
        List<SummaryTable.Column> columns = new ArrayList<>();
        columns.add(new SummaryTable.Column("phase", false));
        Stream.concat(
                        Stream.of("time", "reads", "failed", "gap", "p99", "slowest"),
                        writes ? Stream.of("writes", "failed", "gap") : Stream.empty())
                .forEach(heading -> columns.add(new SummaryTable.Column(heading, true)));
        columns.add(new SummaryTable.Column("events", false));
        List<List<String>> rows = new ArrayList<>();
        for (PhaseResult result : phases) {
            PhaseStatistics statistics = result.statistics();
            List<String> events =
                    Stream.concat(outages(statistics), elections(statistics)).toList();
            boolean hasLongestGap = statistics.gap.equals(total.gap)
                    || (total.slowestAnswer().isPositive()
                            && statistics.slowestAnswer().equals(total.slowestAnswer()))
                    || (writes && statistics.writeGap.equals(total.writeGap));
            if (result.phase().isRolling()
                    || !events.isEmpty()
                    || statistics.errors + statistics.writeErrors > 0
                    || hasLongestGap) {
                rows.add(row(result.phase().label(), statistics, writes, events.stream()));
            }
        }
        rows.add(row("all", total, writes, elections(total)));
        return new SummaryTable(columns, rows, LEGEND, List.of(failedWrites, slowestAnswers(total)));
    }

    private static String slowestAnswers(PhaseStatistics total) {
        if (total.slowestAnswers.isEmpty()) {
            return "slowest answers: not measured, because no member answered";
        }
        return total.slowestAnswers.entrySet().stream()
                .map(member -> member.getKey() + " " + time(member.getValue()))
                .collect(Collectors.joining(", ", "slowest answers: ", ""));
    }

    private static List<String> row(String name, PhaseStatistics statistics, boolean writes, Stream<String> events) {
        List<String> cells = new ArrayList<>(List.of(
                name,
                time(Duration.ofNanos(statistics.nanos)),
                count(statistics.probes),
                count(statistics.errors),
                time(statistics.gap),
                statistics.probes == statistics.errors ? "-" : time(statistics.p99()),
                statistics.slowestAnswers.isEmpty() ? "-" : time(statistics.slowestAnswer())));
        if (writes) {
            cells.addAll(List.of(count(statistics.writes), count(statistics.writeErrors), time(statistics.writeGap)));
        }
        cells.add(events.collect(Collectors.joining(", ")));
        return cells;
    }

    private static Stream<String> outages(PhaseStatistics statistics) {
        return statistics.memberGaps.entrySet().stream()
                .filter(member -> member.getValue().isPositive())
                .map(member -> outage(member.getKey(), member.getValue(), statistics));
    }

    /** A member that has answered the waiting read in the end was not down. Its gap also has the time until the next probe. */
    private static String outage(String host, Duration gap, PhaseStatistics statistics) {
        Duration stall = statistics.slowestAnswers.getOrDefault(host, Duration.ZERO);
        boolean stalled = stall.compareTo(SECOND) >= 0 && gap.minus(stall).compareTo(SECOND.multipliedBy(2)) < 0;
        return stalled ? host + " stalled " + time(stall) : host + " down " + time(gap);
    }

    private static Stream<String> elections(PhaseStatistics statistics) {
        return statistics.leaderChanges == 0
                ? Stream.empty()
                : Stream.of(QuantityText.count(statistics.leaderChanges, "election"));
    }

    static Value.MapValue fields(PhaseStatistics total, List<PhaseResult> phases, FailedProposals failedProposals) {
        List<Value> items = new ArrayList<>();
        phases.forEach(result -> items.add(
                numbers(new ResultBuilder().put("phase", result.phase().key()), result.statistics())
                        .fields()));
        ResultBuilder results = numbers(new ResultBuilder(), total);
        failedProposals.addTo(results);
        return results.put("phases", new Value.ListValue(items)).fields();
    }

    private static ResultBuilder numbers(ResultBuilder into, PhaseStatistics statistics) {
        ResultBuilder members = new ResultBuilder();
        statistics.memberGaps.forEach((host, gap) -> members.put(host, millis(gap)));
        ResultBuilder answers = new ResultBuilder();
        statistics.slowestAnswers.forEach((host, time) -> answers.put(host, millis(time)));
        return into.put("milliseconds", millis(Duration.ofNanos(statistics.nanos)))
                .put("probes", statistics.probes)
                .put("errors", statistics.errors)
                .put("longest_gap_ms", millis(statistics.gap))
                .put("p99_ms", millis(statistics.p99()))
                .put("writes", statistics.writes)
                .put("write_errors", statistics.writeErrors)
                .put("longest_write_gap_ms", millis(statistics.writeGap))
                .put("elections", statistics.leaderChanges)
                .put("longest_gap_of_members_ms", members.fields())
                .put("slowest_answer_of_members_ms", answers.fields());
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

    /** Formats a number as in {@code 1,240}. */
    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
