package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds members that lost their data and bootstrapped a single-member cluster while their original
 * cluster still lists them.
 */
final class RebootstrappedMemberCheck {
    private RebootstrappedMemberCheck() {}

    static List<ClusterProblem> findings(ClusterState state) {
        return state.answered().stream()
                .filter(a -> a.members().size() == 1)
                .flatMap(a -> staleEntry(state, a).map(l -> finding(a, l)).stream())
                .toList();
    }

    /** Finds the member's stale entry in its original cluster, by name or peer URL. */
    private static Optional<ListedMember> staleEntry(ClusterState state, MemberReport.Answered alone) {
        ListedMember now = alone.members().getFirst();
        return state.answered().stream()
                .filter(a -> a.status().cluster() != alone.status().cluster())
                .filter(a -> a.members().size() > 1)
                .flatMap(a -> a.members().stream().filter(l -> isAbsent(state, a, l)))
                .filter(l -> l.name().equals(now.name()) || !Collections.disjoint(l.peerUrls(), now.peerUrls()))
                .findFirst();
    }

    /**
     * Whether a listed member is missing from the responding members of its cluster. The cluster ID is compared too,
     * because etcd derives the member ID from the peer URL and may reuse it.
     */
    private static boolean isAbsent(ClusterState state, MemberReport.Answered of, ListedMember listed) {
        return state.answered().stream()
                .filter(a -> a.status().cluster() == of.status().cluster())
                .noneMatch(a -> a.status().id() == listed.id());
    }

    private static ClusterProblem finding(MemberReport.Answered alone, ListedMember before) {
        return new ClusterProblem(
                alone.host(),
                "lost its data and bootstrapped a new cluster; the other members still list it as "
                        + ClusterHealthCheck.describe(before),
                ClusterProblem.SEE_DIAGNOSIS);
    }
}
