package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that the whole cluster is at the same version. Has no side effects. */
final class MemberVersionCheck {
    private MemberVersionCheck() {}

    static List<ClusterProblem> findings(ClusterState state, VersionNumber wanted) {
        MinorVersion minor = MinorVersion.of(wanted);
        List<ClusterProblem> found = new ArrayList<>();
        for (MemberReport.Answered a : state.answered()) {
            MemberStatus status = a.status();
            if (!runs(status, wanted)) {
                found.add(new ClusterProblem(
                        a.host(), "it runs " + status.version() + ", not " + wanted, "install etcd " + wanted));
            }
            if (MinorVersion.parse(a.clusterVersion()).filter(minor::equals).isEmpty()) {
                found.add(new ClusterProblem(
                        a.host(),
                        "it reports cluster version " + a.clusterVersion(),
                        "wait: the leader checks the members' versions every few seconds"));
            }
            if (status.storage()
                    .flatMap(MinorVersion::parse)
                    .filter(s -> !s.equals(minor))
                    .isPresent()) {
                found.add(new ClusterProblem(
                        a.host(), "its storage version is " + status.storage().get(), "wait"));
            }
            if (status.downgrade().filter(MemberStatus.Downgrade::enabled).isPresent()) {
                found.add(new ClusterProblem(
                        a.host(),
                        "a downgrade is still enabled",
                        "finish or cancel the downgrade with etcd.downgrade"));
            }
        }
        return found;
    }

    static List<String> hostsNotRunning(ClusterState state, VersionNumber wanted) {
        return state.answered().stream()
                .filter(member -> !runs(member.status(), wanted))
                .map(MemberReport.Answered::host)
                .toList();
    }

    private static boolean runs(MemberStatus status, VersionNumber wanted) {
        return VersionNumber.parse(status.version())
                .filter(v -> wanted.parts().size() < 3
                        ? MinorVersion.of(v).equals(MinorVersion.of(wanted))
                        : v.equals(wanted))
                .isPresent();
    }

    /** Reports a problem if the set of member IDs has changed since it was recorded. */
    static List<ClusterProblem> others(ClusterState state, String before) {
        String now = ids(state);
        return now.equals(before)
                ? List.of()
                : List.of(new ClusterProblem(
                        "the cluster",
                        "its members are " + now + ", but were " + before,
                        "check why a member was added or removed"));
    }

    /** Returns the member IDs in hexadecimal, sorted and comma-separated. */
    static String ids(ClusterState state) {
        return state.listed().stream()
                .map(l -> MemberStatus.hex(l.id()))
                .sorted()
                .collect(Collectors.joining(","));
    }
}
