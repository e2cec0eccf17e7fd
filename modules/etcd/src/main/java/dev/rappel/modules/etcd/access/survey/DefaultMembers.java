package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.util.List;

/**
 * Recognizes the member that a distribution's package starts on installation: a single-member
 * cluster whose peer URL is on localhost.
 */
final class DefaultMembers {
    private DefaultMembers() {}

    /**
     * Returns a copy of the state in which a host is treated as having no member if it runs only a default member
     * that was never written to.
     */
    static ClusterState ignoringEmpty(ClusterState state) {
        List<MemberReport.Answered> empty = in(state).stream()
                .filter(member -> member.status().revision() <= 1)
                .toList();
        return new ClusterState(
                state.reports().stream()
                        .map(report -> report instanceof MemberReport.Answered answered && empty.contains(answered)
                                ? unresponsive(report.host())
                                : report)
                        .toList(),
                state.controls());
    }

    /** Returns the default members that run alongside a real cluster. */
    static List<MemberReport.Answered> in(ClusterState state) {
        List<MemberReport.Answered> found =
                state.answered().stream().filter(DefaultMembers::isDefault).toList();
        return found.size() == state.answered().size() ? List.of() : found;
    }

    private static boolean isDefault(MemberReport.Answered member) {
        return member.members().size() == 1
                && !member.members().getFirst().peerUrls().isEmpty()
                && member.members().getFirst().peerUrls().stream().allMatch(Endpoint::isLocalUrl);
    }

    private static MemberReport unresponsive(String host) {
        return new MemberReport.Unresponsive(
                host,
                MemberReason.UNKNOWN,
                "runs an empty single-member etcd on localhost, as started by a distribution's package",
                "add it to this cluster: etcd-replace-member.yml");
    }
}
