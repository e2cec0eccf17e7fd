package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Hosts that hold both a cluster and one that was restored from it, as when the lost hosts boot again after a restore.
 * This is the only description of that state, and its advice always keeps the restored cluster. Performs no I/O.
 */
public final class ClusterSplit {
    public enum Reason implements Failure.Reason {
        SPLIT_BY_RESTORE
    }

    /** What a member does for its clients. A cluster has the first of these that any of its members has. */
    public enum Activity {
        TAKES_WRITES("takes writes"),
        UNKNOWN("does not answer, and may take writes"),
        TAKES_NO_WRITES("takes no writes"),
        STOPPED("stopped, takes no writes");

        private final String text;

        Activity(String text) {
            this.text = text;
        }
    }

    /**
     * What is known about the member on a host.
     *
     * @param cluster its cluster ID; empty if it is unknown
     */
    public record Member(
            String host,
            Optional<String> cluster,
            Activity activity,
            RestoreHistory history,
            Optional<MemberReport.Answered> answer) {
        static Member of(MemberReport report, RestoreHistory history) {
            return switch (report) {
                case MemberReport.Answered answered ->
                    new Member(
                            report.host(),
                            Optional.of(MemberStatus.hex(answered.status().cluster())),
                            takesWrites(answered) ? Activity.TAKES_WRITES : Activity.TAKES_NO_WRITES,
                            history,
                            Optional.of(answered));
                case MemberReport.Unresponsive down ->
                    new Member(
                            report.host(),
                            Optional.empty(),
                            down.reason() == MemberReason.NOT_RUNNING ? Activity.STOPPED : Activity.UNKNOWN,
                            history,
                            Optional.empty());
            };
        }

        private static boolean takesWrites(MemberReport.Answered member) {
            return member.status().leader() != 0
                    && member.alarms().isEmpty()
                    && member.readFailure().stream().allMatch(failure -> failure.reason() == MemberReason.LOGIN_NEEDED);
        }
    }

    private final ObservedCluster restored;
    private final List<ObservedCluster> abandoned;

    private ClusterSplit(ObservedCluster restored, List<ObservedCluster> abandoned) {
        this.restored = restored;
        this.abandoned = List.copyOf(abandoned);
    }

    /**
     * Finds a split in which an abandoned cluster answers. The restored one need not.
     *
     * @param histories by host
     */
    public static Optional<ClusterSplit> in(ClusterState state, Map<String, RestoreHistory> histories) {
        return among(state.reports().stream()
                .map(report -> Member.of(report, histories.getOrDefault(report.host(), RestoreHistory.NONE)))
                .toList());
    }

    /** Finds the latest restored cluster that supersedes another one whose ID is known. */
    public static Optional<ClusterSplit> among(List<Member> members) {
        List<ObservedCluster> clusters = ObservedCluster.group(members);
        return clusters.stream()
                .filter(cluster -> clusters.stream().anyMatch(cluster::supersedes))
                // The lineage comes first, because the restores may have been timed by different clocks.
                .max(Comparator.comparing((ObservedCluster cluster) ->
                                clusters.stream().noneMatch(other -> other.supersedes(cluster)))
                        .thenComparing(ObservedCluster::restoreTime))
                .map(latest -> new ClusterSplit(latest, supersededBy(latest, clusters)));
    }

    private static List<ObservedCluster> supersededBy(ObservedCluster latest, List<ObservedCluster> clusters) {
        List<ObservedCluster> lineage = new ArrayList<>(List.of(latest));
        for (int i = 0; i < lineage.size(); i++) {
            lineage.addAll(clusters.stream()
                    .filter(lineage.get(i)::supersedes)
                    .filter(cluster -> !lineage.contains(cluster))
                    .toList());
        }
        return lineage.subList(1, lineage.size());
    }

    public ClusterProblem problem() {
        String origins = abandoned.stream()
                .map(old -> restored.isRestoredFrom(old)
                        ? "from " + describe(old)
                        : "later than " + describe(old) + ", from the same lineage")
                .collect(Collectors.joining(", and "));
        return new ClusterProblem(
                "the cluster",
                "split by a restore: " + describe(restored) + " was restored " + origins,
                ClusterProblem.SEE_DIAGNOSIS + "; to back up or change one cluster alone, select its hosts with -l");
    }

    public Failure failure() {
        ClusterProblem problem = problem();
        return Failure.of(Failure.Kind.REFUSED, problem.who())
                .reason(Reason.SPLIT_BY_RESTORE)
                .why(problem.seen())
                .help(problem.help());
    }

    private static String describe(ObservedCluster cluster) {
        return "%s on %s (%s)"
                .formatted(
                        cluster.id().map(id -> "cluster " + id).orElse("the data"),
                        String.join(", ", cluster.hosts()),
                        cluster.activity().text);
    }

    public List<String> abandonedHosts() {
        return abandoned.stream().flatMap(old -> old.hosts().stream()).toList();
    }

    public List<String> restoredHosts() {
        return restored.hosts();
    }

    /** Whether the abandoned hosts were meant to be restored too. */
    public boolean isUnfinished() {
        return abandoned.stream().anyMatch(restored::isStagedOn);
    }
}
