package dev.rappel.modules.etcd.availability;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Records probe results for each phase of a run. This class is thread-safe, and all timestamps come from {@link
 * System#nanoTime}.
 *
 * <p>A gap is the time between two consecutive successful probes. It is attributed to the phase that contains its
 * midpoint, which is usually the phase that caused it.
 */
final class AvailabilityRecorder {
    /** The name of the phase before the run reports its first task. */
    static final String FIRST = "beginning";

    private final SequencedMap<String, PhaseStatistics> phases = new LinkedHashMap<>();
    private final List<Begin> begins = new ArrayList<>();
    private final Map<String, Long> memberSuccess = new HashMap<>();
    private final long start;
    private Optional<Long> success = Optional.empty();
    private Optional<Long> writeSuccess = Optional.empty();
    private long term;

    /** The statistics since the last sample. */
    private PhaseStatistics sample = new PhaseStatistics();

    private record Begin(long at, PhaseStatistics tally) {}

    AvailabilityRecorder(long now) {
        start = now;
        phase(FIRST, now);
    }

    synchronized void phase(String name, long now) {
        PhaseStatistics next = phases.computeIfAbsent(name, _ -> new PhaseStatistics());
        if (!begins.isEmpty()) {
            Begin last = begins.getLast();
            if (last.tally() == next) {
                return;
            }
            last.tally().nanos += now - last.at();
        }
        begins.add(new Begin(now, next));
    }

    /** Records the time of a member's first probe, which is the starting point for measuring its downtime. */
    synchronized void member(String host, long now) {
        memberSuccess.putIfAbsent(host, now);
    }

    /** Records that a member answered the probe that was scheduled for it. */
    synchronized void answered(String host, long now) {
        Long before = memberSuccess.put(host, now);
        if (before != null) {
            at(before, now).memberGap(host, Duration.ofNanos(now - before));
        }
    }

    /** Records a read that succeeded on some member. */
    synchronized void served(long begun, long now, long seenTerm) {
        PhaseStatistics tally = current();
        tally.probes++;
        tally.latencies.add(now - begun);
        sample.latencies.add(now - begun);
        success.ifPresent(before -> sample.gap(Duration.ofNanos(Math.max(0, now - before))));
        success.filter(before -> now > before)
                .ifPresent(before -> at(before, now).gap(Duration.ofNanos(now - before)));
        success = Optional.of(later(success, now));
        if (seenTerm > term) {
            if (term != 0) {
                tally.leaderChanges++;
            }
            term = seenTerm;
        }
    }

    /** Records a read that failed on all members. */
    synchronized void failed() {
        current().probes++;
        current().errors++;
        sample.errors++;
    }

    synchronized void recordWrite(long now) {
        current().writes++;
        writeSuccess
                .filter(before -> now > before)
                .ifPresent(before -> at(before, now).writeGap(Duration.ofNanos(now - before)));
        writeSuccess = Optional.of(later(writeSuccess, now));
    }

    synchronized void writeFailed() {
        current().writes++;
        current().writeErrors++;
        sample.errors++;
    }

    /**
     * Returns and resets the statistics collected since the last sample, including any outage that is still in
     * progress.
     */
    synchronized Value.MapValue sample(long now) {
        PhaseStatistics last = sample;
        sample = new PhaseStatistics();
        success.ifPresent(before -> last.gap(Duration.ofNanos(Math.max(0, now - before))));
        ResultBuilder figures = new ResultBuilder()
                .put("latency_ms", new Value.Decimal(last.latencies.p99().toNanos() / 1e6))
                .put("gap_ms", last.gap.toMillis())
                .put("errors", last.errors);
        // The term is unknown until the first response.
        return (term > 0 ? figures.put("term", Long.toString(term)) : figures).fields();
    }

    /** Stops recording, and counts any outages that are still in progress. */
    synchronized void end(long now, boolean writes) {
        long read = success.orElse(start);
        at(read, now).gap(Duration.ofNanos(now - read));
        if (writes) {
            long write = writeSuccess.orElse(start);
            at(write, now).writeGap(Duration.ofNanos(now - write));
        }
        memberSuccess.forEach((host, before) -> at(before, now).memberGap(host, Duration.ofNanos(now - before)));
        current().nanos += now - begins.getLast().at();
    }

    synchronized PhaseStatistics total() {
        PhaseStatistics total = new PhaseStatistics();
        phases.values().forEach(total::addAll);
        return total;
    }

    /** Returns the phases that had any probes, in the order in which they began. */
    synchronized SequencedMap<String, PhaseStatistics> byPhase() {
        SequencedMap<String, PhaseStatistics> copies = new LinkedHashMap<>();
        phases.forEach((name, tally) -> {
            if (!tally.isEmpty()) {
                PhaseStatistics copy = new PhaseStatistics();
                copy.addAll(tally);
                copies.put(name, copy);
            }
        });
        return copies;
    }

    /** Returns the later of two timestamps. Responses may be recorded out of order. */
    private static long later(Optional<Long> before, long now) {
        return before.filter(b -> b > now).orElse(now);
    }

    private PhaseStatistics current() {
        return begins.getLast().tally();
    }

    private PhaseStatistics at(long from, long to) {
        long middle = from + (to - from) / 2 - start;
        for (Begin begin : begins.reversed()) {
            if (begin.at() - start <= middle) {
                return begin.tally();
            }
        }
        return begins.getFirst().tally();
    }
}
