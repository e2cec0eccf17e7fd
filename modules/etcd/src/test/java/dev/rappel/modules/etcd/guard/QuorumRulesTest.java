package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.quorum.QuorumRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuorumRulesTest {
    private static final ServiceMember.Situation NOW =
            new ServiceMember.Situation(ServiceMember.Purpose.ACT, false, List.of(), List.of());

    /** Voters h1, h2, … with ids 1, 2, …, of which the first {@code healthy} answer; h2 leads. */
    private static ClusterState cluster(int voters, int healthy) {
        List<ListedMember> listed = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new ListedMember(id, "h" + id, List.of(), List.of(), false))
                .toList();
        return new ClusterState(
                IntStream.rangeClosed(1, healthy)
                        .<MemberReport>mapToObj(id -> new MemberReport.Answered(
                                "h" + id,
                                StatusBuilder.member(id)
                                        .cluster(9)
                                        .leader(Math.min(2, voters))
                                        .revision(1)
                                        .build(),
                                "3.6.0",
                                listed,
                                List.of(),
                                Optional.empty()))
                        .toList(),
                Map.of());
    }

    private static String outcome(GuardVerdict verdict) {
        return switch (verdict) {
            case GuardVerdict.Allowed allowed ->
                allowed.notices().isEmpty()
                        ? "allowed"
                        : allowed.notices().all().getFirst().name();
            case GuardVerdict.Denied denied -> denied.reason().name();
        };
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 0, 0, etcd-only-voter",
        "2, 2, 0, 0, TOO_FEW_MEMBERS",
        "3, 3, 0, 0, allowed",
        "3, 2, 0, 0, PEERS_UNHEALTHY",
        "3, 2, 0, 1, allowed",
        "3, 3, 1, 0, TOO_FEW_MEMBERS",
        "3, 3, 1, 1, TOO_FEW_MEMBERS",
        "4, 3, 0, 0, PEERS_UNHEALTHY",
        "5, 4, 0, 0, allowed",
        "5, 5, 1, 0, allowed",
        "5, 5, 2, 0, TOO_FEW_MEMBERS",
        "5, 4, 1, 0, PEERS_UNHEALTHY"
    })
    void a_quorum_of_healthy_voters_must_remain(int voters, int healthy, int stopped, int started, String expected) {
        Set<Long> stoppedIds = LongStream.range(2, 2L + stopped).boxed().collect(Collectors.toSet());

        assertThat(outcome(QuorumRules.evaluate(cluster(voters, healthy), "h1", Optional.of(1L), stoppedIds, started)))
                .isEqualTo(expected);
    }

    @Test
    void the_leader_transfers_leadership_first() {
        GuardVerdict.Denied verdict =
                (GuardVerdict.Denied) QuorumRules.evaluate(cluster(3, 3), "h2", Optional.of(2L), Set.of(), 0);

        assertThat(verdict.reason()).isEqualTo(GuardVerdict.Reason.LEADER);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 3, 0, TOO_FEW_MEMBERS",
        "3, 3, 1, TOO_FEW_MEMBERS",
        "3, 0, 0, TOO_FEW_MEMBERS",
        "3, 1, 0, allowed",
        "3, 77, 0, allowed",
        "5, 3, 0, allowed"
    })
    void a_corrupt_voter_is_not_healthy(int voters, long corrupt, int started, String expected) {
        ClusterState state = new ClusterState(
                Otherwise.alarmed(cluster(voters, voters), new MemberAlarm(corrupt, MemberAlarm.CORRUPT)), Map.of());
        assertThat(outcome(QuorumRules.evaluate(state, "h1", Optional.of(1L), Set.of(), started)))
                .isEqualTo(expected);
    }

    @Test
    void a_member_that_does_not_answer_may_be_restarted_beside_a_quorum() {
        assertThat(outcome(QuorumRules.evaluate(cluster(3, 2), "h3", Optional.empty(), Set.of(), 0)))
                .isEqualTo("allowed");
    }

    @ParameterizedTest
    @CsvSource({
        "2, 0, false, guard-cannot-answer, guard-cannot-answer",
        "2, 0, true, etcd-not-serving, etcd-not-serving",
        "1, 1, false, PEERS_UNHEALTHY, guard-cannot-answer",
        "1, 0, false, TOO_FEW_MEMBERS, guard-cannot-answer",
        "0, 0, false, etcd-only-voter, etcd-only-voter"
    })
    void without_a_query_only_a_repair_or_a_single_member_needs_no_acceptance(
            int running, int unknown, boolean isOutage, String expected, String expectedOfK3s) {
        PeerCensus peers = new PeerCensus(
                List.of("h2", "h3").subList(0, running),
                List.of(),
                List.of("h4").subList(0, unknown));
        UnqueriedClusterRules.Cause cause = new UnqueriedClusterRules.Cause("", "", isOutage);

        assertThat(outcome(UnqueriedClusterRules.evaluate(peers, NOW, cause))).isEqualTo(expected);
        assertThat(outcome(UnqueriedClusterRules.evaluateOwned("k3s", peers, NOW, cause)))
                .isEqualTo(expectedOfK3s);
    }

    @Test
    void only_members_known_to_be_stopped_prove_that_there_is_no_quorum() {
        assertThat(new PeerCensus(List.of(), List.of("h2", "h3"), List.of()).provesNoQuorum(true))
                .isTrue();
        assertThat(new PeerCensus(List.of(), List.of("h2"), List.of("h3")).provesNoQuorum(true))
                .isFalse();
        assertThat(new PeerCensus(List.of("h3"), List.of("h2"), List.of()).provesNoQuorum(false))
                .isTrue();
    }
}
