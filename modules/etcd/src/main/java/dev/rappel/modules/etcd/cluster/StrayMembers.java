package dev.rappel.modules.etcd.cluster;

import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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
                    state.units());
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
                        .map(report -> Optional.ofNullable(strays.get(report.host()))
                                .map(entry -> unresponsive(
                                        report.host(), state.uniqueName(entry), isAhead(report.host(), state)))
                                .orElse(report))
                        .toList(),
                state.units());
    }

    /**
     * A member that has lost its data starts at revision 1. One that is ahead may have been restored by hand and without
     * a revision bump, which leaves no evidence for a {@link ClusterSplit}.
     */
    private static boolean isAhead(String host, ClusterState state) {
        return newestRevision(state, host::equals) > newestRevision(state, other -> !other.equals(host));
    }

    private static long newestRevision(ClusterState state, Predicate<String> hosts) {
        return state.answered().stream()
                .filter(report -> hosts.test(report.host()))
                .mapToLong(report -> report.status().revision())
                .max()
                .orElse(0);
    }

    private static MemberReport unresponsive(String host, String member, boolean isAhead) {
        String replace = "replace it: etcd-replace-member.yml -e etcd_remove=" + member;
        return new MemberReport.Unresponsive(
                host,
                MemberReason.UNKNOWN,
                "runs a single-member cluster of its own, whose clients do not see this cluster's data",
                isAhead
                        ? "its revision is higher than the others', as after a restore. If so, the others run the"
                                + " abandoned cluster: stop and disable etcd on them. Only if its data is not needed, "
                                + replace
                        : replace);
    }
}
