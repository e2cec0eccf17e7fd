package dev.rappel.modules.etcd.member.metrics;

import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member's metrics since its start, parsed from the Prometheus text format.
 *
 * @param samples the values by metric name and labels, as written in the response
 * @param seconds the time span that the samples cover
 */
public record MemberMetrics(Map<String, Double> samples, double seconds) {
    /** The highest acceptable bucket of fsync latency, in milliseconds: etcd's limit of 10, rounded up to a power of two. */
    public static final double FAST_FSYNC = 16;

    private static final String ROUND_TRIP = "etcd_network_peer_round_trip_time_seconds";
    private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final String COMMIT = "etcd_disk_backend_commit_duration_seconds";
    private static final String HEARTBEATS = "etcd_server_heartbeat_send_failures_total";
    private static final String STARTED = "process_start_time_seconds";

    /**
     * The minimum number of round-trip samples to rely on, equal to five minutes of data. etcd records a smoothed
     * round trip to each peer twice every 30 seconds (rafthttp/probing_status.go).
     */
    private static final double MIN_ROUND_TRIP_SAMPLES = 20;

    /** The number of late heartbeats that a normal member start causes. */
    private static final double STARTUP_LATE_HEARTBEATS = 10;

    private static final double MIN_FSYNC_SAMPLES = 1000;
    private static final double HOUR = 3600;
    private static final Pattern BOUND = Pattern.compile("le=\"([^\"]+)\"");
    private static final double QUANTILE = 0.99;

    public MemberMetrics {
        samples = Map.copyOf(samples);
    }

    /**
     * Parses metrics in the Prometheus text format.
     *
     * @param now the time of the response, in Unix seconds
     */
    public static MemberMetrics parse(String text, double now) {
        Map<String, Double> samples = MetricSamples.parse(text).values();
        return new MemberMetrics(samples, now - samples.getOrDefault(STARTED, now));
    }

    /**
     * Returns the difference from an earlier reading, or this reading if the member restarted in
     * between.
     */
    public MemberMetrics since(MemberMetrics earlier) {
        boolean restarted =
                earlier.samples.getOrDefault(FSYNC + "_count", 0.0) > samples.getOrDefault(FSYNC + "_count", 0.0);
        if (restarted) {
            return this;
        }
        Map<String, Double> difference = new HashMap<>();
        samples.forEach((name, value) -> difference.put(name, value - earlier.samples.getOrDefault(name, 0.0)));
        return new MemberMetrics(difference, seconds - earlier.seconds);
    }

    /** Returns the auth revision that the member has applied. */
    public long authRevision() {
        return samples.getOrDefault("etcd_debugging_auth_revision", 0.0).longValue();
    }

    /** Whether there are enough round-trip samples to rely on. */
    public boolean knowsRoundTrips() {
        return samples.entrySet().stream()
                        .filter(sample -> sample.getKey().startsWith(ROUND_TRIP + "_count"))
                        .mapToDouble(Map.Entry::getValue)
                        .min()
                        .orElse(0)
                >= MIN_ROUND_TRIP_SAMPLES;
    }

    /** Returns the mean round-trip time to the slowest peer in milliseconds, or 0 if none has been measured yet. */
    public double roundTrip() {
        double slowest = 0;
        for (Map.Entry<String, Double> sample : samples.entrySet()) {
            String name = sample.getKey();
            if (name.startsWith(ROUND_TRIP + "_sum")) {
                double count = samples.getOrDefault(name.replace("_sum", "_count"), 0.0);
                if (count > 0) {
                    slowest = Math.max(slowest, sample.getValue() / count * 1000);
                }
            }
        }
        return slowest;
    }

    /**
     * Estimates the round-trip time of the network alone. If the member's own samples are too few or much slower than
     * the ping, returns the ping time, which a busy member does not affect.
     */
    public double network(double ping) {
        return knowsRoundTrips() && ping > roundTrip() / 2 ? roundTrip() : ping;
    }

    /** The 99th percentile of WAL fsync latency, in milliseconds. */
    public double fsync() {
        return percentile99(FSYNC);
    }

    /** Whether WAL fsyncs are too slow, judged by enough samples that one outlier is not the 99th percentile. */
    public boolean hasSlowFsync() {
        return samples.getOrDefault(FSYNC + "_count", 0.0) >= MIN_FSYNC_SAMPLES && fsync() > FAST_FSYNC;
    }

    /** The 99th percentile of backend commit latency, in milliseconds. */
    public double commit() {
        return percentile99(COMMIT);
    }

    /** Returns how many late heartbeats per hour the member sent as leader, or 0 if the total is negligible. */
    public long lateHeartbeats() {
        double late = samples.getOrDefault(HEARTBEATS, 0.0);
        return late < STARTUP_LATE_HEARTBEATS ? 0 : Math.round(late * HOUR / Math.max(HOUR, seconds));
    }

    /** Returns the upper bound of the histogram bucket that contains the 99th percentile. */
    private double percentile99(String histogram) {
        TreeMap<Double, Double> buckets = new TreeMap<>();
        samples.forEach((name, count) -> {
            Matcher bound = BOUND.matcher(name);
            if (name.startsWith(histogram + "_bucket") && bound.find()) {
                String le = bound.group(1);
                buckets.put(le.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(le), count);
            }
        });
        double all = buckets.isEmpty() ? 0 : buckets.lastEntry().getValue();
        List<Double> bounds = new ArrayList<>(buckets.keySet());
        for (double bound : bounds) {
            if (all > 0 && buckets.getOrDefault(bound, 0.0) >= all * QUANTILE) {
                return Double.isInfinite(bound) && bounds.size() > 1
                        ? bounds.get(bounds.size() - 2) * 1000
                        : bound * 1000;
            }
        }
        return 0;
    }
}
