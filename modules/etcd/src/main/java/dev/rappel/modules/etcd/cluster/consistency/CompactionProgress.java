package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;

/**
 * How far a member has got with its compactions. The compacted revision rises when one starts, but the old revisions are
 * removed and the hash is stored only when it ends (server/storage/mvcc/kvstore.go, compact).
 *
 * @param started how many have been through the index since the member's start
 * @param finished how many of them have been through the database too
 */
record CompactionProgress(long revision, long started, long finished) {
    static final String METRICS = "etcd_debugging_mvcc_";

    static CompactionProgress of(MetricSamples metrics) {
        return new CompactionProgress(
                DatabaseUsage.compactedRevision(metrics),
                metrics.whole(METRICS + "index_compaction_pause_duration_milliseconds_count")
                        .orElse(0),
                metrics.whole(METRICS + "db_compaction_total_duration_milliseconds_count")
                        .orElse(0));
    }

    boolean isRunning() {
        return started > finished;
    }
}
