package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Chooses the member that a snapshot is taken from. */
final class SnapshotSource {
    /** These say nothing about the member, which may well be serving. */
    private static final Set<MemberReason> ACCESS_PROBLEMS = EnumSet.of(
            MemberReason.HOST_UNREACHABLE,
            MemberReason.NO_PERMISSION,
            MemberReason.TLS,
            MemberReason.LOGIN_NEEDED,
            MemberReason.UNIT_NOT_FOUND,
            MemberReason.PROCESS_NOT_FOUND);

    private static final String RESCUE_HELP = "a snapshot needs a quorum, and the host of a voter that serves."
            + " If the quorum is lost for good, etcd-restore.yml saves and restores the data of a member: see etcd-health.yml";

    private SnapshotSource() {}

    /**
     * Returns a voter that serves linearizable reads, so that its snapshot has every acknowledged write.
     *
     * @param host the task's host, whose member is preferred among equals
     * @throws Failure of kind REFUSED if there is none, or if the hosts belong to several clusters
     */
    static MemberReport.Answered choose(ClusterState cluster, String host, boolean preferFollower) throws Failure {
        if (!cluster.isOneCluster()) {
            throw severalClusters(ClusterProblem.seen(cluster.answered().stream()
                    .map(member -> new ClusterProblem(
                            member.host(),
                            "cluster " + MemberStatus.hex(member.status().cluster()),
                            ""))
                    .toList()));
        }
        return inOrder(cluster, host, preferFollower, Set.of()).stream()
                .findFirst()
                .orElseThrow(() -> noneServes(cluster));
    }

    /**
     * Returns the voters that can be the source, best first.
     *
     * @param confirmed the IDs of the members whose values a peer has confirmed. If one of them can, no other will do
     */
    static List<MemberReport.Answered> inOrder(
            ClusterState cluster, String host, boolean preferFollower, Set<Long> confirmed) {
        List<MemberReport.Answered> serving = cluster.answered().stream()
                .filter(member -> member.isHealthy() && !member.status().learner())
                .sorted(Comparator.comparing((MemberReport.Answered member) ->
                                preferFollower && member.status().isLeader())
                        .thenComparing(member -> !member.host().equals(host)))
                .toList();
        List<MemberReport.Answered> trusted = serving.stream()
                .filter(member -> confirmed.contains(member.status().id()))
                .toList();
        return trusted.isEmpty() ? serving : trusted;
    }

    static Failure severalClusters(String why) {
        return Failure.of(Failure.Kind.REFUSED, "the hosts belong to several clusters")
                .why(why)
                .help("select one cluster with -l, or take a snapshot of each with --each");
    }

    private static Failure noneServes(ClusterState cluster) {
        List<ClusterProblem> problems =
                cluster.reports().stream().map(SnapshotSource::problem).toList();
        String finding = cluster.reports().stream().allMatch(SnapshotSource::isInaccessible)
                ? "no member could be queried"
                : "no member was found serving";
        return Failure.of(Failure.Kind.REFUSED, finding + ", so no snapshot can be taken")
                .why(ClusterProblem.seen(problems))
                .help(ClusterProblem.help(problems));
    }

    private static boolean isInaccessible(MemberReport report) {
        return switch (report) {
            case MemberReport.Unresponsive down -> !down.crashing() && ACCESS_PROBLEMS.contains(down.reason());
            case MemberReport.Answered member -> member.requiresLogin();
        };
    }

    private static ClusterProblem problem(MemberReport report) {
        return switch (report) {
            case MemberReport.Unresponsive down ->
                new ClusterProblem(
                        down.host(), down.why(), ACCESS_PROBLEMS.contains(down.reason()) ? down.help() : RESCUE_HELP);
            case MemberReport.Answered member
            when member.status().leader() == 0 -> new ClusterProblem(member.host(), "it has no leader", RESCUE_HELP);
            case MemberReport.Answered member ->
                member.readFailure()
                        .map(read -> new ClusterProblem(
                                member.host(),
                                "it serves no reads: " + read.why(),
                                member.requiresLogin()
                                        ? AuthStatus.CREDENTIALS_HELP
                                        : ACCESS_PROBLEMS.contains(read.reason())
                                                ? "see etcd-health.yml"
                                                : RESCUE_HELP))
                        .orElseGet(() ->
                                new ClusterProblem(member.host(), "it is a learner", "include the host of a voter"));
        };
    }
}
