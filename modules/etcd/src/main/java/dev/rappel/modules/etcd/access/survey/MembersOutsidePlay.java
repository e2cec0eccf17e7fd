package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.Collection;
import java.util.List;

/**
 * Reports the members that have no host in the play. Such a member is usually healthy, so its removal is suggested only
 * if it was queried and did not answer. Performs no I/O.
 *
 * @param excludedHosts the hosts that {@code -l} leaves out
 * @param unreachableHosts the hosts that have left the play
 * @param queried whether the members were queried at their client URLs
 */
public record MembersOutsidePlay(List<String> excludedHosts, List<String> unreachableHosts, boolean queried) {
    /** For callers that know only the answers of the play's own hosts. */
    public static final MembersOutsidePlay UNQUERIED = excluding(List.of());

    public static final String LIST_EACH_MEMBER =
            "list that machine in the inventory once for each member, each name with its etcd_unit";

    private static final String CLUSTER = "the cluster";

    public MembersOutsidePlay {
        excludedHosts = List.copyOf(excludedHosts);
        unreachableHosts = List.copyOf(unreachableHosts);
    }

    /** Describes a roll, which needs the hosts of all members and has queried no others. */
    public static MembersOutsidePlay excluding(Collection<String> hosts) {
        return new MembersOutsidePlay(List.copyOf(hosts), List.of(), false);
    }

    List<ClusterProblem> problems(ClusterState state) {
        List<ListedMember> missing = state.listed().stream()
                .filter(member -> state.byId(member.id()).isEmpty())
                .toList();
        int unresponsive = state.unresponsive().size();
        if (!state.isOneCluster() || missing.size() <= unresponsive) {
            return List.of();
        } else if (!queried && !excludedHosts.isEmpty()) {
            return List.of(
                    new ClusterProblem(
                            CLUSTER,
                            "this playbook needs the hosts of all members, but -l leaves out "
                                    + String.join(", ", excludedHosts),
                            "run it without -l, or select all of them; to change one member first, use `rappel run` with --stop-after 1"));
        } else if (unresponsive > 0) {
            return List.of(new ClusterProblem(
                    CLUSTER,
                    "%d members did not respond, but only %d hosts of this play have no responding member"
                            .formatted(missing.size(), unresponsive),
                    "add the missing hosts to the inventory, and run without -l"));
        }
        return missing.stream().map(member -> problem(state, member)).toList();
    }

    private ClusterProblem problem(ClusterState state, ListedMember member) {
        String who = "member " + ClusterHealthCheck.describe(member);
        String remove = "if the member is permanently lost, run etcd-replace-member.yml -e etcd_remove="
                + state.uniqueName(member);
        if (unreachableHosts.contains(member.name())) {
            return new ClusterProblem(who, "does not answer", remove);
        } else if (state.sharesMachine(member) && excludedHosts.isEmpty()) {
            return new ClusterProblem(
                    who, "runs on the machine of another member, and has no name in the inventory", LIST_EACH_MEMBER);
        } else if (!queried) {
            return new ClusterProblem(
                    who,
                    "not on any host of this play",
                    "add its host to the inventory group, and run without -l; etcd-health.yml shows whether the member is lost");
        }
        // A firewall may block the client URL, or the member may listen only on localhost.
        return new ClusterProblem(
                who,
                "not on any host of this play, and not reachable at a client URL",
                excludedHosts.isEmpty()
                        ? "add its host to the inventory group; " + remove
                        : "run without -l to check it on its host");
    }
}
