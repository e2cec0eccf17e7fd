package dev.rappel.modules.etcd.member.metrics;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.survey.Etcd;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The size of a member's database file relative to its quota.
 *
 * @param quota in bytes; always positive
 * @param uncompacted the number of revisions since the last compaction
 */
public record DatabaseUsage(String host, MemberStatus status, long quota, long uncompacted) {
    private static final String QUOTA = "etcd_server_quota_backend_bytes";
    private static final String COMPACTED = "etcd_debugging_mvcc_compact_revision";
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final int WARNING_PERCENT = 70;

    /** etcd's default for max-request-bytes. */
    private static final long MAX_REQUEST_BYTES = 3 << 19;

    /** Queries all members, omitting those that do not respond or have no quota. */
    public static List<DatabaseUsage> ofCluster(Etcd etcd) throws Failure, InterruptedException {
        return Parallel.all(etcd.host().partitionHosts(), member -> query(etcd.on(member))).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    public static Optional<DatabaseUsage> query(Etcd etcd) throws InterruptedException {
        try (EtcdClient rpc = etcd.client()) {
            return of(etcd.host().name(), rpc.status(), rpc.metrics());
        } catch (Failure unavailable) {
            return Optional.empty(); // etcd.health reports members that are down.
        }
    }

    /**
     * Builds the usage from a member's status and metrics. The quota is read from the metrics because the status
     * includes it only since 3.6.
     */
    public static Optional<DatabaseUsage> of(String host, MemberStatus status, String metrics) {
        MetricSamples samples = MetricSamples.parse(metrics, QUOTA, COMPACTED);
        long compacted = Math.max(1, compactedRevision(samples));
        long quota = quota(samples).orElse(UNLIMITED);
        return quota == UNLIMITED
                ? Optional.empty()
                : Optional.of(new DatabaseUsage(host, status, quota, Math.max(0, status.revision() - compacted)));
    }

    /** Returns a member's quota in bytes; {@link Long#MAX_VALUE} if it is disabled, and empty if it is not exported. */
    public static OptionalLong quota(MetricSamples metrics) {
        OptionalLong quota = metrics.whole(QUOTA);
        return quota.isPresent() && quota.getAsLong() <= 0 ? OptionalLong.of(UNLIMITED) : quota;
    }

    /** Returns the revision of a member's last compaction; 0 if there was none, or if it is not exported. */
    public static long compactedRevision(MetricSamples metrics) {
        return metrics.whole(COMPACTED).orElse(0);
    }

    public boolean isNearQuota() {
        return percent() >= WARNING_PERCENT;
    }

    /**
     * Whether a single write could raise the NOSPACE alarm. etcd compares the quota with the total file size, not
     * with the space in use.
     */
    public boolean isFull() {
        return isNearQuota() && status.dbSize() + MAX_REQUEST_BYTES >= quota;
    }

    /**
     * Whether the file is close to the quota and at least a quarter of it is unused, which is more than etcd's
     * preallocation accounts for.
     */
    public boolean isFragmented() {
        return isNearQuota() && unused() >= status.dbSize() / 4;
    }

    public long percent() {
        return status.dbSize() * 100 / quota;
    }

    public long unused() {
        return status.dbInUse() == 0 ? 0 : Math.max(0, status.dbSize() - status.dbInUse());
    }

    public String describe() {
        return "the database file of %s%s is %s, %d%% of its quota of %s"
                .formatted(
                        status.learner() ? "the learner " : "",
                        host,
                        QuantityText.size(status.dbSize()),
                        percent(),
                        QuantityText.size(quota));
    }

    /** Returns how to free space in a file that is close to its quota. */
    public String remedy() {
        if (status.learner()) {
            return learnerRemedy();
        } else if (isFragmented()) {
            return QuantityText.size(unused()) + " of it is unused: run etcd-defrag.yml to reclaim the space";
        } else if (uncompacted > 0) {
            return "it contains the history of "
                    + QuantityText.count(uncompacted, "revision")
                    + ": compact it with etcd-defrag.yml -e etcd_compact=true, and limit it with auto-compaction-retention; if current keys use the space, raise quota-backend-bytes";
        }
        return "its history is already compacted: delete keys or raise quota-backend-bytes";
    }

    /** Returns the fix for a learner, which rejects the defragmentation request. */
    public String learnerRemedy() {
        return "etcd cannot defragment a learner: promote it (etcdctl member promote %1$s) and run etcd-defrag.yml again, or remove it (etcdctl member remove %1$s)"
                .formatted(MemberStatus.hex(status.id()));
    }
}
