package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.format.version.EtcdVersions;

/** Queries a cluster's state including its downgrade status, which 3.5 members do not report. */
final class DowngradeStateQuery {
    private DowngradeStateQuery() {}

    static ClusterState at(Etcd etcd) throws Failure, InterruptedException {
        ClusterState seen = etcd.survey();
        return switch (PendingDowngradeProbe.pending(etcd, seen)) {
            case ON -> withDowngradeEnabled(seen);
            case OFF -> seen;
            case UNKNOWN -> {
                if (!seen.hasQuorum()) {
                    yield seen; // the lost quorum is the more important problem to report
                }
                throw Failure.of(Failure.Kind.FAILED, "cannot determine whether a downgrade is enabled")
                        .why("the 3.5 members did not respond in " + PendingDowngradeProbe.MAX_ATTEMPTS + " attempts")
                        .help("check that the cluster has a stable leader, and run again");
            }
        };
    }

    /** Marks the downgrade as enabled in each member's status, as 3.6 would report it. */
    static ClusterState withDowngradeEnabled(ClusterState seen) {
        MemberStatus.Downgrade on = new MemberStatus.Downgrade(
                true, EtcdVersions.HIDDEN_DOWNGRADE.lastMinor().toString());
        return new ClusterState(
                seen.reports().stream()
                        .map(s -> s instanceof MemberReport.Answered a
                                ? a.with(a.status().with(on))
                                : s)
                        .toList(),
                seen.controls());
    }
}
