package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.Coverage;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterCondition;
import dev.rappel.modules.etcd.cluster.diagnosis.Diagnosis;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The status of a cluster at one time.
 *
 * @param listed the member list; empty if it is unknown
 * @param problems why it is unhealthy; empty if it is healthy
 * @param keys empty if they could not be counted
 * @param hiddenDowngrade whether a downgrade is enabled that no member reports, as with 3.5
 *
 */
record StatusReport(
        Instant observed,
        ClusterState cluster,
        List<ListedMember> listed,
        List<MemberRow> members,
        List<ClusterProblem> problems,
        Diagnosis diagnosis,
        OptionalLong keys,
        boolean hiddenDowngrade,
        DataComparison comparison) {

    StatusReport {
        listed = List.copyOf(listed);
        members = List.copyOf(members);
        problems = List.copyOf(problems);
    }

    /** Says what the comparison has covered and left out, if there were voters to compare and none differs. */
    Optional<String> agreement() {
        if (comparison.isDiverged()
                || !comparison.whyInconclusive().isEmpty()
                || cluster.voters().size() < 2) {
            return Optional.empty();
        }
        return Optional.of(
                comparison.coverage().equals(Coverage.REVISIONS)
                        ? "keys and values were not compared"
                        : comparison.summary());
    }

    ClusterCondition condition() {
        return diagnosis.condition();
    }

    boolean isHealthy() {
        return problems.isEmpty();
    }

    /** Returns the cluster's ID; empty if no member answered or the hosts belong to several clusters. */
    Optional<String> id() {
        return cluster.answered().stream()
                .filter(_ -> cluster.isOneCluster())
                .map(member -> MemberStatus.hex(member.status().cluster()))
                .findFirst();
    }

    Optional<String> leader() {
        return cluster.leader().filter(_ -> cluster.isOneCluster()).map(MemberReport::host);
    }

    /** Returns the distinct versions that the members run, oldest first. */
    List<VersionNumber> versions() {
        return cluster.answered().stream()
                .flatMap(member -> VersionNumber.parse(member.status().version()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    long healthyMembers() {
        return members.stream()
                .filter(row -> row.state() == MemberRow.State.HEALTHY)
                .count();
    }

    Stream<DatabaseUsage> usages() {
        return members.stream().flatMap(row -> row.live().flatMap(MemberRow.Live::usage).stream());
    }
}
