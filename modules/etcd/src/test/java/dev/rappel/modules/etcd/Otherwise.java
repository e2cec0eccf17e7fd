package dev.rappel.modules.etcd;

import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;

/** Members as they were seen, but for one thing. */
public final class Otherwise {
    private Otherwise() {}

    /** With an alarm that the first member tells. */
    public static List<MemberReport> alarmed(ClusterState state, MemberAlarm alarm) {
        List<MemberReport> seen = new ArrayList<>(state.reports());
        MemberReport.Answered first = (MemberReport.Answered) seen.getFirst();
        seen.set(
                0,
                new MemberReport.Answered(
                        first.host(),
                        first.status(),
                        first.clusterVersion(),
                        first.members(),
                        List.of(alarm),
                        first.readFailure()));
        return seen;
    }

    /** Leading a cluster of its own. */
    public static MemberStatus alone(MemberStatus s) {
        return new MemberStatus(
                s.id(),
                s.cluster() + 1,
                s.version(),
                s.id(),
                s.raftTerm(),
                s.raftIndex(),
                s.raftApplied(),
                s.revision(),
                s.dbSize(),
                s.dbInUse(),
                false,
                s.errors(),
                s.storage(),
                s.downgrade());
    }

    /** Following another leader, 0 for none, or as a learner. */
    public static MemberStatus status(MemberStatus s, long leader, boolean learner) {
        return new MemberStatus(
                s.id(),
                s.cluster(),
                s.version(),
                leader,
                s.raftTerm(),
                s.raftIndex(),
                s.raftApplied(),
                s.revision(),
                s.dbSize(),
                s.dbInUse(),
                learner,
                s.errors(),
                s.storage(),
                s.downgrade());
    }
}
