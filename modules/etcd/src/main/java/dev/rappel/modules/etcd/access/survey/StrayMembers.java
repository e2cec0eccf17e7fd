package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes a member that has lost its data and bootstrapped a cluster of its own, because its {@code
 * initial-cluster} names only itself, as on kubeadm's first node. It may even have its old member and cluster IDs.
 */
final class StrayMembers {
    private StrayMembers() {}

    /** Returns the hosts that run a stray member, each with the entry at its address in the real member list. */
    static Map<String, ListedMember> in(ClusterState state) {
        Map<String, ListedMember> strays = new HashMap<>();
        for (MemberReport.Answered single : state.answered()) {
            if (single.members().size() != 1) {
                continue;
            }
            ClusterState others = new ClusterState(
                    state.reports().stream()
                            .filter(report -> !report.equals(single))
                            .toList(),
                    state.controls());
            if (others.isOneCluster() && others.voters().size() > 1 && others.hasQuorum()) {
                entryAt(others, single.members().getFirst().peerUrls())
                        .ifPresent(entry -> strays.put(single.host(), entry));
            }
        }
        return strays;
    }

    private static Optional<ListedMember> entryAt(ClusterState cluster, List<String> peerUrls) {
        List<String> routable =
                peerUrls.stream().filter(url -> !Endpoint.isLocalUrl(url)).toList();
        return cluster.voters().stream()
                .filter(voter ->
                        cluster.byId(voter.id()).isEmpty() && !Collections.disjoint(voter.peerUrls(), routable))
                .findFirst();
    }

    /** Returns a copy of the state in which stray members are unresponsive. */
    static ClusterState ignoring(ClusterState state) {
        Map<String, ListedMember> strays = in(state);
        return new ClusterState(
                state.reports().stream()
                        .map(report -> strays.containsKey(report.host())
                                ? new MemberReport.Unresponsive(
                                        report.host(),
                                        MemberReason.UNKNOWN,
                                        "runs a single-member cluster of its own, whose clients do not see this cluster's data",
                                        ClusterProblem.SEE_DIAGNOSIS)
                                : report)
                        .toList(),
                state.controls());
    }
}
