package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of comparing the members' data. Performs no I/O.
 *
 * @param groups the compared members, divided by their data, largest group first. Several groups prove a difference
 * @param obstacles why members that answer could not be compared
 */
public record DataComparison(
        ClusterState cluster, List<Group> groups, List<ClusterProblem> obstacles, Coverage coverage) {
    /** Creates a comparison of revisions, or of the hashes that the groups have. */
    public DataComparison(ClusterState cluster, List<Group> groups, List<ClusterProblem> obstacles) {
        this(cluster, groups, obstacles, coverageOf(groups));
    }

    private static Coverage coverageOf(List<Group> groups) {
        if (groups.isEmpty() || groups.getFirst().hash().isEmpty()) {
            return Coverage.REVISIONS;
        }
        return Coverage.ofValues(groups.size() == 1 ? groups.getFirst().members() : List.of(), "");
    }

    /**
     * Members between which no difference was found.
     *
     * @param hash the hash of their data up to {@code revision}; empty unless hashes have covered all of it
     */
    public record Group(List<MemberReport.Answered> members, long revision, OptionalInt hash) {
        public Group {
            members = List.copyOf(members);
        }

        public boolean contains(long member) {
            return members.stream().anyMatch(each -> each.status().id() == member);
        }

        List<MemberReport.Answered> voters() {
            return members.stream().filter(member -> !member.status().learner()).toList();
        }

        String hosts() {
            return members.stream().map(MemberReport::host).collect(Collectors.joining(", "));
        }

        private String fingerprint() {
            return (hash.isPresent() ? "hash " + Integer.toUnsignedString(hash.getAsInt()) + " at " : "") + "revision "
                    + revision;
        }
    }

    public enum Reason implements Failure.Reason {
        DIVERGED
    }

    public DataComparison {
        groups = groups.stream()
                .sorted(Comparator.comparingInt(group -> -group.voters().size()))
                .toList();
        obstacles = List.copyOf(obstacles);
    }

    /** Whether a difference is proven. */
    public boolean isDiverged() {
        return groups.size() > 1;
    }

    /** Returns the group that has a majority of all voters, including those that were not compared. */
    public Optional<Group> majority() {
        return groups.stream()
                .filter(group -> !cluster.voters().isEmpty() && group.voters().size() >= cluster.quorum())
                .findFirst();
    }

    /** Returns the members that differ from the majority; empty if there is no majority. */
    public List<MemberReport.Answered> dissenters() {
        return majority().isEmpty()
                ? List.of()
                : groups.stream()
                        .skip(1)
                        .flatMap(group -> group.members().stream())
                        .toList();
    }

    /** Returns the {@link #dissenters} and the learners, by host or ID. */
    public List<String> membersToReplace() {
        // A learner cannot be hashed, and may have received the wrong data.
        return Stream.concat(
                        dissenters().stream().map(MemberReport::host),
                        cluster.listed().stream()
                                .filter(ListedMember::learner)
                                .map(learner -> cluster.byId(learner.id())
                                        .map(MemberReport::host)
                                        .orElse(MemberStatus.hex(learner.id()))))
                .distinct()
                .toList();
    }

    /** Returns the names of the voters that were not compared. */
    public List<String> uncomparedVoters() {
        return cluster.voters().stream()
                .filter(voter -> groups.stream().noneMatch(group -> group.contains(voter.id())))
                .map(cluster::voterName)
                .toList();
    }

    /** Returns the proven differences. Members are blamed only if a majority contradicts them. */
    public List<ClusterProblem> differences() {
        if (!isDiverged()) {
            return List.of();
        }
        String help =
                "keep the data of every member; " + ClusterProblem.SEE_DIAGNOSIS + ", with -e etcd_compare_hashes=true";
        if (majority().isEmpty()) {
            String seen = groups.stream()
                    .map(group -> group.fingerprint() + " on " + group.hosts())
                    .collect(Collectors.joining(", "));
            return List.of(new ClusterProblem("the cluster", "the members' data differs (" + seen + ")", help));
        }
        Group majority = groups.getFirst();
        return groups.stream()
                .skip(1)
                .map(group -> new ClusterProblem(
                        group.hosts(),
                        "its data differs from that of " + majority.hosts()
                                + (group.hash().isPresent()
                                        ? " at revision " + group.revision()
                                        : " (revision %d instead of %d)"
                                                .formatted(group.revision(), majority.revision())),
                        help))
                .toList();
    }

    /** Returns the proven differences, or else the obstacles. */
    public List<ClusterProblem> problems() {
        return isDiverged() ? differences() : obstacles;
    }

    /** Returns the obstacles, or else the lack of a second voter to compare with. */
    public List<ClusterProblem> whyInconclusive() {
        int compared = groups.stream().mapToInt(group -> group.voters().size()).sum();
        if (!obstacles.isEmpty()
                || compared > 1
                || (compared == 1 && cluster.voters().size() == 1)) {
            return obstacles;
        }
        return List.of(new ClusterProblem(
                "the cluster",
                cluster.isOneCluster() ? "fewer than two voters serve reads" : "the hosts belong to several clusters",
                "check the cluster: etcd-health.yml"));
    }

    /** Fails if a difference is proven. */
    public void requireNoDifference(Failure.Kind kind) throws Failure {
        failIfAny(kind, "the members do not hold the same data", differences());
    }

    /** Fails unless all voters that serve reads were compared, and agree. */
    public void requireAgreement(Failure.Kind kind) throws Failure {
        requireNoDifference(kind);
        failIfAny(kind, "the data of the members cannot be compared", obstacles);
    }

    /** Describes a comparison that has found no difference. */
    public String summary() {
        return groups.stream()
                        .map(group -> group.voters().size() == 1
                                ? "only one voter to compare"
                                : "%s on %s at revision %d".formatted(verdict(), group.hosts(), group.revision()))
                        .collect(Collectors.joining("; "))
                + noteSuffix();
    }

    /** Says no more about a comparison without differences than it has covered. */
    public String verdict() {
        return coverage.level().verdict();
    }

    /** Returns how the data was compared, and what was left out, as the continuation of a message. */
    public String noteSuffix() {
        return coverage.detail().isEmpty() ? "" : "; " + coverage.detail();
    }

    /** Returns a failure whose reason says whether a difference is proven. */
    public Failure failure(Failure.Kind kind, String what, List<ClusterProblem> problems) {
        return ClusterProblem.failure(kind, what, problems)
                .reason(isDiverged() ? Reason.DIVERGED : Failure.Reason.UNKNOWN);
    }

    private void failIfAny(Failure.Kind kind, String what, List<ClusterProblem> problems) throws Failure {
        if (!problems.isEmpty()) {
            throw failure(kind, what, problems);
        }
    }
}
