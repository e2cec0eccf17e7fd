package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * What etcd's own hash costs a member, which applies no writes meanwhile (server/storage/mvcc/kvstore.go, hashByRev).
 *
 * @param revisions how many key revisions the database holds
 * @param uncachedBytes how much of the database its host does not keep in the page cache
 */
public record HashCost(long bytesInUse, long revisions, long uncachedBytes) {
    private static final double NANOS_PER_BYTE = 0.6;
    private static final long NANOS_PER_REVISION = 1_500;

    /** Each page is fetched separately. Measured on a virtual disk; a spinning one is far slower. */
    private static final long NANOS_PER_UNCACHED_BYTE = 15;

    /** Beyond this size, a byte has been measured to cost half as much again. */
    private static final long LARGE_BYTES = 2_000_000_000;

    /** Even with the smallest keys, this much is hashed within a heartbeat or two. */
    private static final long NEGLIGIBLE_BYTES = 16 << 20;

    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    /** Whether the members are too small to be worth any further query. */
    public static boolean isNegligible(List<MemberReport.Answered> members) {
        return members.stream().allMatch(member -> member.status().dbInUse() < NEGLIGIBLE_BYTES);
    }

    public static HashCost of(MemberStatus status, MetricSamples metrics) {
        long keys = metrics.whole("etcd_debugging_mvcc_keys_total").orElse(0);
        long compacted = DatabaseUsage.compactedRevision(metrics);
        // A restore may have raised the revision by far more than the database can hold.
        long revisions = Math.min(keys + Math.max(0, status.revision() - compacted), status.dbInUse() / 64);
        return new HashCost(status.dbInUse(), revisions, 0);
    }

    /** Returns a member's quota. Space is never assumed to be unlimited, so etcd's default stands in for an unknown one. */
    static long quota(MetricSamples metrics) {
        return DatabaseUsage.quota(metrics).orElse(DEFAULT_QUOTA_BYTES);
    }

    public HashCost withUncached(long bytes) {
        return new HashCost(bytesInUse, revisions, Math.min(bytes, bytesInUse));
    }

    /** Returns an upper estimate of the time for which etcd's own hash stalls the member. */
    public Duration stall() {
        long weightedBytes = bytesInUse + Math.max(0, bytesInUse - LARGE_BYTES) / 2;
        // The size decides for values of a few KB, and the number of revisions for smaller ones.
        long hashing = Math.max((long) (weightedBytes * NANOS_PER_BYTE), revisions * NANOS_PER_REVISION);
        return Duration.ofNanos(hashing + uncachedBytes * NANOS_PER_UNCACHED_BYTE);
    }

    public long bytesPerRevision() {
        return bytesInUse / Math.max(1, revisions);
    }

    public static Duration longestStall(List<HashCost> members) {
        return members.stream()
                .map(HashCost::stall)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    public static boolean isWithin(List<HashCost> members, Duration limit) {
        return longestStall(members).compareTo(limit) <= 0;
    }
}
