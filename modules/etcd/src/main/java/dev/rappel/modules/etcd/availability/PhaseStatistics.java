package dev.rappel.modules.etcd.availability;

import java.time.Duration;
import java.util.SequencedMap;
import java.util.TreeMap;

/** The probe statistics of one phase. Not thread-safe; guarded by {@link AvailabilityRecorder}. */
final class PhaseStatistics {
    final LatencyHistogram latencies = new LatencyHistogram();

    /** The longest time for which each member was unresponsive, keyed by host name. */
    final SequencedMap<String, Duration> memberGaps = new TreeMap<>();

    long nanos;
    long probes;
    long errors;
    long writes;
    long writeErrors;
    long leaderChanges;
    Duration gap = Duration.ZERO;
    Duration writeGap = Duration.ZERO;

    boolean isEmpty() {
        return probes + writes + leaderChanges == 0 && gap.isZero() && memberGaps.isEmpty();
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

    void addAll(PhaseStatistics other) {
        latencies.addAll(other.latencies);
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
