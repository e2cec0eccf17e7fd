package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * Records probe results for each phase of a run. This class is thread-safe, and all timestamps come from {@link
 * System#nanoTime}.
 *
 * <p>A {@linkplain GapTracker gap} is attributed to the phase that contains its midpoint, which is usually the phase that
 * caused it.
 */
final class AvailabilityRecorder {
    record PhaseResult(Phase phase, PhaseStatistics statistics) {}

    /** An uninterrupted part of a phase. */
    private record Segment(long start, Phase phase, PhaseStatistics statistics) {}

    private final List<Segment> segments = new ArrayList<>();
    private final Map<String, GapTracker> members = new HashMap<>();
    private final GapTracker reads;
    private final GapTracker writes;
    private long term;
    private OptionalLong lastElection = OptionalLong.empty();

    /** When the latest read that saw {@link #term} was sent. */
    private long termSeen;

    /** The statistics since the last sample. */
    private PhaseStatistics sample = new PhaseStatistics();

    AvailabilityRecorder(long now) {
        reads = new GapTracker(now);
        writes = new GapTracker(now);
        segments.add(new Segment(now, Phase.FIRST, new PhaseStatistics()));
    }

    synchronized void phase(Phase phase, long now) {
        if (!segments.getLast().phase().equals(phase)) {
            current().nanos = now - segments.getLast().start();
            segments.add(new Segment(now, phase, new PhaseStatistics()));
        }
    }

    /** Records that a member answered the probe that was scheduled for it. */
    synchronized void answered(String host, long sent, long now) {
        GapTracker member = member(host, sent);
        // A member that is slow, but answers every probe, is not down.
        boolean wasDown = member.ongoing(now).isPresent();
        GapTracker.Gap gap = member.succeeded(sent, now);
        at(gap).memberGap(host, wasDown ? gap.length() : Duration.ZERO);
    }

    /** Records how long a serving member took to answer. */
    synchronized void waited(String host, long sent, long now) {
        GapTracker.Gap wait = new GapTracker.Gap(sent, now);
        at(wait).answerTime(host, wait.length());
    }

    synchronized boolean hasElectionSince(long time) {
        return lastElection.isPresent() && lastElection.getAsLong() - time > 0;
    }

    /** Records that a member did not answer the probe that was scheduled for it. */
    synchronized void missed(String host, long sent) {
        member(host, sent).failed(sent);
    }

    private GapTracker member(String host, long firstProbe) {
        return members.computeIfAbsent(host, _ -> new GapTracker(firstProbe));
    }

    /** Records a read that succeeded on some member. */
    synchronized void served(long sent, long now, long seenTerm) {
        current().probes++;
        current().latencies.recordValue(Math.max(0, now - sent));
        sample.latencies.recordValue(Math.max(0, now - sent));
        GapTracker.Gap gap = reads.succeeded(sent, now);
        sample.gap(gap.length());
        at(gap).gap(gap.length());
        if (seenTerm > term && term != 0) {
            electionPhase().leaderChanges++;
            lastElection = OptionalLong.of(now);
        }
        if (seenTerm >= term) {
            term = seenTerm;
            termSeen = sent;
        }
    }

    /** Returns the phase of an election that was just noticed. A transfer may have ended before the next probe. */
    private PhaseStatistics electionPhase() {
        for (Segment segment : segments.reversed()) {
            if (segment.phase().kind() == Phase.Kind.TRANSFER) {
                return segment.statistics();
            } else if (segment.start() <= termSeen) {
                break;
            }
        }
        return current();
    }

    /** Records a read that failed on all members. */
    synchronized void failed(long sent) {
        reads.failed(sent);
        current().probes++;
        current().errors++;
        sample.errors++;
    }

    synchronized void recordWrite(long sent, long now) {
        current().writes++;
        GapTracker.Gap gap = writes.succeeded(sent, now);
        at(gap).writeGap(gap.length());
    }

    synchronized void writeFailed(long sent) {
        writes.failed(sent);
        current().writes++;
        current().writeErrors++;
        sample.errors++;
    }

    /** Records that a write was due, but no member could take it. */
    synchronized void writeBlocked(long now) {
        writes.failed(now);
    }

    /**
     * Returns and resets the statistics collected since the last sample, including any outage that is still in
     * progress.
     */
    synchronized Value.MapValue sample(long now) {
        PhaseStatistics last = sample;
        sample = new PhaseStatistics();
        reads.ongoing(now).ifPresent(gap -> last.gap(gap.length()));
        ResultBuilder figures = new ResultBuilder()
                .put("latency_ms", new Value.Decimal(last.latencies.getValueAtPercentile(99) / 1e6))
                .put("gap_ms", last.gap.toMillis())
                .put("errors", last.errors);
        // The term is unknown until the first response.
        return (term > 0 ? figures.put("term", Long.toString(term)) : figures).fields();
    }

    /** Stops recording, and counts any outages that are still in progress. */
    synchronized void end(long now) {
        reads.ongoing(now).ifPresent(gap -> at(gap).gap(gap.length()));
        writes.ongoing(now).ifPresent(gap -> at(gap).writeGap(gap.length()));
        members.forEach((host, member) -> member.ongoing(now).ifPresent(gap -> at(gap).memberGap(host, gap.length())));
        current().nanos = now - segments.getLast().start();
    }

    synchronized PhaseStatistics total() {
        PhaseStatistics total = new PhaseStatistics();
        segments.forEach(segment -> total.addAll(segment.statistics()));
        return total;
    }

    /**
     * Returns the phases that have anything to show, in the order in which they ended. A phase that recurs within
     * one roll, or between two rolls, is listed once. A transfer without an election counts as part of its host.
     */
    synchronized List<PhaseResult> byPhase() {
        List<PhaseResult> results = new ArrayList<>();
        SequencedMap<Phase, PhaseStatistics> stretch = new LinkedHashMap<>();
        for (Segment segment : segments) {
            Phase phase = segment.phase();
            if (phase.kind() == Phase.Kind.TRANSFER && segment.statistics().leaderChanges == 0) {
                phase = new Phase(Phase.Kind.HOST, phase.name());
            }
            if (!stretch.isEmpty() && stretch.lastEntry().getKey().isRolling() != phase.isRolling()) {
                drain(stretch, results);
            }
            PhaseStatistics merged = stretch.getOrDefault(phase, new PhaseStatistics());
            merged.addAll(segment.statistics());
            stretch.putLast(phase, merged);
        }
        drain(stretch, results);
        return results;
    }

    private static void drain(Map<Phase, PhaseStatistics> stretch, List<PhaseResult> results) {
        stretch.forEach((phase, statistics) -> {
            if (!statistics.isEmpty()) {
                results.add(new PhaseResult(phase, statistics));
            }
        });
        stretch.clear();
    }

    private PhaseStatistics current() {
        return segments.getLast().statistics();
    }

    private PhaseStatistics at(GapTracker.Gap gap) {
        return segments.reversed().stream()
                .filter(segment -> segment.start() <= gap.middle())
                .findFirst()
                .orElse(segments.getFirst())
                .statistics();
    }
}
