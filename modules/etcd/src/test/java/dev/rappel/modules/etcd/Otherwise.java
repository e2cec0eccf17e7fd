package dev.rappel.modules.etcd;

import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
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
        return StatusBuilder.from(s)
                .cluster(s.cluster() + 1)
                .leader(s.id())
                .learner(false)
                .build();
    }

    /** Following another leader, 0 for none, or as a learner. */
    public static MemberStatus status(MemberStatus s, long leader, boolean learner) {
        return StatusBuilder.from(s).leader(leader).learner(learner).build();
    }
}
