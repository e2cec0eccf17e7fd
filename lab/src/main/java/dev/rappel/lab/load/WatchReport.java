package dev.rappel.lab.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.rappel.engine.text.QuantityText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What the watches of a run delivered. Each watch covers all writes, and the counts are sums over the watches.
 *
 * @param count the number of watches
 * @param verified acknowledged writes that were delivered
 * @param resumes how often a watch was created again, from its last revision
 * @param longestDelay the longest time from the acknowledgement of a write to its event
 * @param faultCount the number of missed, duplicate and out-of-order events
 * @param faults the first faults of each watch
 * @param compactions how often a watch was cancelled because its next revision had been compacted
 * @param compacted acknowledged writes that were compacted before they were delivered
 * @param undelivered acknowledged writes that a watch had not reached by the verify deadline
 */
public record WatchReport(
        int count,
        long verified,
        long resumes,
        @JsonProperty("longestDelayMs") Duration longestDelay,
        long faultCount,
        List<WatchFault> faults,
        long compactions,
        long compacted,
        long undelivered) {
    /** The report of a run without watches. */
    public static final WatchReport OFF = sum(List.of());

    /** The verdict on the watches. If several apply, the last one is reported. */
    public enum Verdict {
        /** The run had no watches. */
        OFF,
        /** Every watch delivered every acknowledged write once and in order. */
        COMPLETE,
        /** A compaction cancelled a watch, so the compacted writes could not be checked. */
        COMPACTED,
        /** A watch did not catch up, or no write was acknowledged. */
        UNPROVEN,
        /** An event was missed, duplicated or out of order. */
        FAULTY,
    }

    public WatchReport {
        faults = List.copyOf(faults);
    }

    static WatchReport sum(List<WatchReport> reports) {
        return new WatchReport(
                reports.stream().mapToInt(WatchReport::count).sum(),
                total(reports, WatchReport::verified),
                total(reports, WatchReport::resumes),
                reports.stream()
                        .map(WatchReport::longestDelay)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO),
                total(reports, WatchReport::faultCount),
                reports.stream().flatMap(report -> report.faults().stream()).toList(),
                total(reports, WatchReport::compactions),
                total(reports, WatchReport::compacted),
                total(reports, WatchReport::undelivered));
    }

    private static long total(List<WatchReport> reports, ToLongFunction<WatchReport> figure) {
        return reports.stream().mapToLong(figure).sum();
    }

    @JsonProperty
    public Verdict verdict() {
        if (count == 0) {
            return Verdict.OFF;
        }
        if (faultCount > 0) {
            return Verdict.FAULTY;
        }
        boolean nothingToDeliver = verified == 0 && compacted == 0;
        if (undelivered > 0 || nothingToDeliver) {
            return Verdict.UNPROVEN;
        }
        return compactions > 0 ? Verdict.COMPACTED : Verdict.COMPLETE;
    }

    /** Whether the watches delivered all that etcd promises. A cancellation by compaction is part of its API. */
    public boolean ok() {
        return verdict() != Verdict.FAULTY && verdict() != Verdict.UNPROVEN;
    }

    /** Describes the verdict in one line. */
    public String summary() {
        return switch (verdict()) {
            case OFF -> "watches were not checked";
            case COMPLETE -> (count == 1 ? "1 watch" : count + " watches") + " saw every write once and in order";
            case COMPACTED ->
                "%s by compaction: %s could not be checked"
                        .formatted(
                                QuantityText.count(compactions, "watch cancellation"),
                                QuantityText.count(compacted, "event"));
            case UNPROVEN ->
                undelivered == 0
                        ? "the watches had no write to deliver"
                        : "the watches did not catch up: " + QuantityText.count(undelivered, "event")
                                + " could not be checked";
            case FAULTY -> QuantityText.count(faultCount, "watch event") + " missed, duplicated or out of order";
        };
    }
}
