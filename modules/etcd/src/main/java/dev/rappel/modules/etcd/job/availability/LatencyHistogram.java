package dev.rappel.modules.etcd.job.availability;

import java.time.Duration;

/** A histogram of durations with buckets that are 5% wide, so that its memory use is constant. */
final class LatencyHistogram {
    private static final double WIDTH = Math.log(1.05);
    private static final int BUCKETS = 400;
    private static final double NANOS_PER_MICRO = 1e3;

    private final long[] counts = new long[BUCKETS];
    private long all;
    private long longest;

    void add(long nanos) {
        double micros = Math.max(1, nanos / NANOS_PER_MICRO);
        counts[Math.min(BUCKETS - 1, (int) (Math.log(micros) / WIDTH))]++;
        all++;
        longest = Math.max(longest, nanos);
    }

    void addAll(LatencyHistogram others) {
        for (int i = 0; i < BUCKETS; i++) {
            counts[i] += others.counts[i];
        }
        all += others.all;
        longest = Math.max(longest, others.longest);
    }

    /** Returns the 99th percentile; zero if there are no samples. */
    Duration p99() {
        long left = (long) Math.ceil(all * 0.99);
        for (int i = 0; i < BUCKETS; i++) {
            left -= counts[i];
            if (counts[i] > 0 && left <= 0) {
                return Duration.ofNanos(Math.min(longest, (long) (Math.exp((i + 1) * WIDTH) * NANOS_PER_MICRO)));
            }
        }
        return Duration.ZERO;
    }
}
