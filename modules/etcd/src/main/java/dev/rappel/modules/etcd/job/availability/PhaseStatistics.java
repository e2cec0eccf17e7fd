package dev.rappel.modules.etcd.job.availability;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** The probe statistics of one phase. Not thread-safe; guarded by {@link AvailabilityRecorder}. */
final class PhaseStatistics {
    /** Shorter gaps are normal under load. */
    private static final Duration MIN_NOTABLE_GAP = Duration.ofMillis(250);

    final Histogram latencies = new Histogram(2);

    /** The longest time for which each member was unresponsive, keyed by host name. */
    final SequencedMap<String, Duration> memberGaps = new TreeMap<>();

    /** Each member's slowest answer while it was serving, keyed by host name. */
    final SequencedMap<String, Duration> slowestAnswers = new TreeMap<>();

    long nanos;
    long probes;
    long errors;
    long writes;
    long writeErrors;
    long leaderChanges;
    Duration gap = Duration.ZERO;
    Duration writeGap = Duration.ZERO;

    /** Whether the phase was too short for a probe, and no election or outage is attributed to it. */
    boolean isEmpty() {
        return probes + writes + leaderChanges == 0
                && max(max(gap, writeGap), slowestAnswer()).compareTo(MIN_NOTABLE_GAP) < 0
                && memberGaps.values().stream().allMatch(Duration::isZero);
    }

    void gap(Duration seen) {
        gap = max(gap, seen);
    }

    void writeGap(Duration seen) {
        writeGap = max(writeGap, seen);
    }

    void memberGap(String host, Duration seen) {
        memberGaps.merge(host, seen, PhaseStatistics::max);
    }

    void answerTime(String host, Duration seen) {
        slowestAnswers.merge(host, seen, PhaseStatistics::max);
    }

    Duration slowestAnswer() {
        return slowestAnswers.values().stream().reduce(Duration.ZERO, PhaseStatistics::max);
    }

    /** A read that has failed over, or waited for a member's start, shows in the gap and is no member's slow answer. */
    Duration p99() {
        Duration p99 = Duration.ofNanos(latencies.getValueAtPercentile(99));
        return slowestAnswers.isEmpty() ? p99 : Collections.min(List.of(p99, slowestAnswer()));
    }

    void addAll(PhaseStatistics other) {
        other.slowestAnswers.forEach(this::answerTime);
        latencies.add(other.latencies);
        other.memberGaps.forEach(this::memberGap);
        nanos += other.nanos;
        probes += other.probes;
        errors += other.errors;
        writes += other.writes;
        writeErrors += other.writeErrors;
        leaderChanges += other.leaderChanges;
        gap(other.gap);
        writeGap(other.writeGap);
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? b : a;
    }
}
