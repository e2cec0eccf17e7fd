package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verdict on a cluster. The names are part of the module's result. */
public enum ClusterCondition {
    HEALTHY,
    /** It has a quorum, and a problem. */
    DEGRADED,
    /** A majority is stopped or waits for a leader, or the voters that answer have no leader. */
    NO_QUORUM,
    /** The check saw neither a quorum nor its loss, or could not tell which servers are the members. */
    UNKNOWN;

    /** Returns the verdict on a cluster that has a problem. */
    static ClusterCondition of(ClusterEvidence evidence) {
        ClusterState cluster = evidence.cluster();
        List<ListedMember> listed = evidence.listed();
        if (evidence.peering().split().isPresent()) {
            return ofSplit(cluster);
        }
        int members = listed.isEmpty()
                ? cluster.reports().size() + evidence.reach().unexamined()
                : KnownMembers.countVoters(listed);
        List<MemberReport.Answered> voters = largestCluster(cluster);
        // A host that runs a cluster of its own proves nothing about the others.
        boolean representative = cluster.isOneCluster() || Majority.isReached(voters.size(), members);
        if (representative && voters.stream().anyMatch(ClusterCondition::provesQuorum)) {
            return onlyLacksUnits(evidence) ? UNKNOWN : DEGRADED;
        }
        long stopped = cluster.unresponsive().stream()
                .filter(report -> evidence.unexplained(report.host()).isEmpty())
                .filter(report -> report.reason() == MemberReason.NOT_RUNNING
                        || report.crashing()
                        || evidence.peering().waiting().contains(report.host()))
                .count();
        long lost = Stream.concat(evidence.reach().excluded().stream(), evidence.reach().unreachable().stream())
                .filter(evidence.reach().declaredLost()::contains)
                .count();
        boolean leaderless = !voters.isEmpty() && voters.stream().allMatch(ClusterCondition::lacksLeader);
        return (representative && leaderless) || !Majority.isReached(members - stopped - lost, members)
                ? NO_QUORUM
                : UNKNOWN;
    }

    /** Whether all that answer are well, and every other host runs a server that may be its member. */
    private static boolean onlyLacksUnits(ClusterEvidence evidence) {
        ClusterState cluster = evidence.cluster();
        return cluster.isOneCluster()
                && cluster.alarms().isEmpty()
                && !cluster.unresponsive().isEmpty()
                && cluster.answered().stream().allMatch(MemberReport.Answered::isHealthy)
                && cluster.unresponsive().stream()
                        .noneMatch(report -> evidence.unexplained(report.host()).isEmpty());
    }

    /** Returns the verdict on hosts that a restore has split: whether any of their clusters has a quorum. */
    private static ClusterCondition ofSplit(ClusterState cluster) {
        if (cluster.answered().stream().anyMatch(ClusterCondition::provesQuorum)) {
            return DEGRADED;
        }
        return cluster.answered().stream().allMatch(ClusterCondition::lacksLeader) ? NO_QUORUM : UNKNOWN;
    }

    private static List<MemberReport.Answered> largestCluster(ClusterState cluster) {
        return cluster.answered().stream()
                .filter(member -> !member.status().learner())
                .collect(Collectors.groupingBy(member -> member.status().cluster()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** Only a quorum serves a linearizable read. Under a CORRUPT alarm every read fails, and a leader has to do. */
    private static boolean provesQuorum(MemberReport.Answered voter) {
        return voter.isHealthy()
                || (!lacksLeader(voter) && voter.alarms().stream().anyMatch(MemberAlarm::isCorrupt));
    }

    private static boolean lacksLeader(MemberReport.Answered voter) {
        return voter.status().leader() == 0
                || voter.readFailure()
                        .filter(failure -> failure.reason() == MemberReason.NO_LEADER)
                        .isPresent();
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
