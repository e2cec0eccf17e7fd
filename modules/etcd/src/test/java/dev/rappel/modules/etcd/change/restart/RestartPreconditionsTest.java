package dev.rappel.modules.etcd.change.restart;

import static dev.rappel.modules.etcd.ClusterStates.CLUSTER;
import static dev.rappel.modules.etcd.ClusterStates.cluster;
import static dev.rappel.modules.etcd.ClusterStates.unread;
import static dev.rappel.modules.etcd.ClusterStates.withList;
import static dev.rappel.modules.etcd.ClusterStates.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestartPreconditionsTest {
    @Test
    void a_follower_of_three_healthy_members_may_stop() {
        assertThat(RestartPreconditions.evaluate(cluster(3, 1), "h2")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void no_member_may_stop_while_another_is_down() {
        GuardVerdict verdict = RestartPreconditions.evaluate(without(cluster(3, 1), "h3"), "h2");
        assertThat(verdict).isInstanceOfSatisfying(GuardVerdict.Denied.class, denied -> {
            assertThat(denied.why()).contains("h3", "1 of 3 voters", "2 are needed");
            assertThat(denied.help()).contains("h3");
        });
    }

    @Test
    void a_member_that_is_already_down_may_stop() {
        assertThat(RestartPreconditions.evaluate(without(cluster(3, 1), "h3"), "h3"))
                .isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void no_rollback_on_a_member_whose_vote_is_needed() {
        ClusterState lone = without(without(cluster(3, 3), "h1"), "h2");
        assertThat(RestartPreconditions.evaluateRollback(lone, "h1")).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(RestartPreconditions.evaluateRollback(without(lone, "h3"), "h1"))
                .isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(RestartPreconditions.evaluateRollback(without(cluster(3, 3), "h1"), "h1"))
                .isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void the_leader_transfers_leadership_first() {
        assertThat(RestartPreconditions.evaluate(cluster(3, 1), "h1"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).isEqualTo("h1 is the leader"));
        assertThat(needsTransfer(cluster(3, 1), "h1")).isTrue();
    }

    @Test
    void no_leadership_transfer_without_a_quorum_of_other_voters() {
        assertThat(needsTransfer(without(cluster(3, 1), "h3"), "h1")).isFalse();
        assertThat(needsTransfer(cluster(2, 1), "h1")).isFalse();
        assertThat(needsTransfer(cluster(1, 1), "h1")).isFalse();
        assertThat(needsTransfer(cluster(3, 1), "h2")).isFalse();
    }

    /** A member of another cluster is in no list, and is no learner for that. */
    @Test
    void among_members_of_another_cluster_none_is_stopped() {
        List<MemberReport> both = new ArrayList<>(cluster(3, 1).reports());
        MemberReport.Answered third = (MemberReport.Answered) both.removeLast();
        MemberStatus own = third.status();
        both.add(new MemberReport.Answered(
                third.host(),
                StatusBuilder.from(own)
                        .id(99)
                        .cluster(CLUSTER + 1)
                        .leader(99)
                        .learner(false)
                        .build(),
                third.clusterVersion(),
                List.of(),
                List.of(),
                Optional.empty()));
        assertThat(RestartPreconditions.evaluate(new ClusterState(both, Map.of()), third.host()))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).contains("several clusters"));
    }

    @Test
    void the_only_member_can_be_stopped_because_nobody_else_can_answer_for_it() {
        assertThat(RestartPreconditions.evaluate(cluster(1, 1), "h1")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void one_of_two_cannot_be_spared() {
        assertThat(RestartPreconditions.evaluate(cluster(2, 1), "h2")).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void of_five_none_is_stopped_while_one_cannot_answer_a_read() {
        ClusterState five = cluster(5, 1);
        List<MemberReport> seen = new ArrayList<>(five.reports());
        seen.set(4, unread((MemberReport.Answered) seen.get(4), MemberReason.TIMEOUT, "no answer in time"));
        assertThat(RestartPreconditions.evaluate(new ClusterState(seen, Map.of()), "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).contains("h5"));
    }

    /** Three of five would be a quorum, and the next failure its end. */
    @Test
    void of_five_none_is_stopped_while_one_is_lost_until_that_one_is_taken_out() {
        assertThat(RestartPreconditions.evaluate(without(cluster(5, 1), "h5"), "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.help()).contains(ClusterProblem.SEE_DIAGNOSIS));
        assertThat(RestartPreconditions.evaluate(cluster(4, 1), "h2")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void a_learner_is_not_needed_for_the_quorum() {
        ClusterState three = cluster(3, 1);
        List<ListedMember> listed = new ArrayList<>(three.listed());
        listed.set(2, new ListedMember(3, "h3", List.of(), List.of(), true));
        ClusterState state = new ClusterState(
                three.reports().stream()
                        .<MemberReport>map(s -> withList((MemberReport.Answered) s, listed))
                        .toList(),
                Map.of());
        assertThat(RestartPreconditions.evaluate(state, "h3")).isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(RestartPreconditions.evaluate(state, "h2")).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void no_member_may_stop_without_a_member_list() {
        assertThat(RestartPreconditions.evaluate(
                        new ClusterState(
                                List.of(new MemberReport.Unresponsive(
                                        "h1", MemberReason.CONNECTION_REFUSED, "refused", "")),
                                Map.of()),
                        "h1"))
                .isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void nobody_is_stopped_while_the_data_of_one_is_damaged() {
        ClusterState state =
                new ClusterState(Otherwise.alarmed(cluster(3, 1), new MemberAlarm(3, MemberAlarm.CORRUPT)), Map.of());
        assertThat(RestartPreconditions.evaluate(state, "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).isEqualTo("h3: alarm CORRUPT"));
        assertThat(RestartPreconditions.evaluateRollback(state, "h2")).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(RestartPreconditions.evaluateRollback(state, "h3")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    private static boolean needsTransfer(ClusterState state, String host) {
        return RestartPreconditions.evaluate(state, host) instanceof GuardVerdict.Denied denied
                && denied.reason() == GuardVerdict.Reason.LEADER;
    }
}
