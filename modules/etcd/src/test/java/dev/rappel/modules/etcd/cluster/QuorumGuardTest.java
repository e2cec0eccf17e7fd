package dev.rappel.modules.etcd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class QuorumGuardTest {
    private static final long CLUSTER = 99;

    @Test
    void a_follower_of_three_healthy_members_may_stop() {
        assertThat(QuorumGuard.evaluate(cluster(3, 1), "h2")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void no_member_may_stop_while_another_is_down() {
        GuardVerdict verdict = QuorumGuard.evaluate(without(cluster(3, 1), "h3"), "h2");
        assertThat(verdict).isInstanceOfSatisfying(GuardVerdict.Denied.class, denied -> {
            assertThat(denied.why()).contains("h3", "1 of 3 voters", "2 are needed");
            assertThat(denied.help()).contains("h3");
        });
    }

    @Test
    void a_member_that_is_already_down_may_stop() {
        assertThat(QuorumGuard.evaluate(without(cluster(3, 1), "h3"), "h3")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void no_rollback_on_a_member_whose_vote_is_needed() {
        ClusterState lone = without(without(cluster(3, 3), "h1"), "h2");
        assertThat(QuorumGuard.judgeRollback(lone, "h1")).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(QuorumGuard.judgeRollback(without(lone, "h3"), "h1")).isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(QuorumGuard.judgeRollback(without(cluster(3, 3), "h1"), "h1"))
                .isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void the_leader_transfers_leadership_first() {
        assertThat(QuorumGuard.evaluate(cluster(3, 1), "h1"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).isEqualTo("h1 is the leader"));
        assertThat(QuorumGuard.needsLeadershipTransfer(cluster(3, 1), "h1")).isTrue();
    }

    @Test
    void no_leadership_transfer_without_a_quorum_of_other_voters() {
        assertThat(QuorumGuard.needsLeadershipTransfer(without(cluster(3, 1), "h3"), "h1"))
                .isFalse();
        assertThat(QuorumGuard.needsLeadershipTransfer(cluster(2, 1), "h1")).isFalse();
        assertThat(QuorumGuard.needsLeadershipTransfer(cluster(1, 1), "h1")).isFalse();
        assertThat(QuorumGuard.needsLeadershipTransfer(cluster(3, 1), "h2")).isFalse();
    }

    @Test
    void distinguishes_a_rebootstrapped_member_from_a_foreign_one() {
        List<MemberReport> seen = new ArrayList<>(cluster(3, 1).reports());
        MemberReport.Answered third = (MemberReport.Answered) seen.removeLast();
        seen.add(new MemberReport.Answered(
                third.host(),
                Otherwise.alone(third.status()),
                third.clusterVersion(),
                List.of(new ListedMember(3, "h3", List.of(), List.of(), false)),
                List.of(),
                Optional.empty()));
        List<ClusterProblem> found = ClusterHealthCheck.findings(new ClusterState(seen, Map.of()));
        assertThat(ClusterProblem.seen(found)).startsWith("h3: lost its data");
        assertThat(ClusterProblem.help(found))
                .contains("etcdctl member remove 3")
                .doesNotContain("-l");
    }

    /** A member of another cluster is in no list, and is no learner for that. */
    @Test
    void among_members_of_another_cluster_none_is_stopped() {
        List<MemberReport> both = new ArrayList<>(cluster(3, 1).reports());
        MemberReport.Answered third = (MemberReport.Answered) both.removeLast();
        MemberStatus own = third.status();
        both.add(new MemberReport.Answered(
                third.host(),
                new MemberStatus(
                        99,
                        CLUSTER + 1,
                        own.version(),
                        99,
                        own.raftTerm(),
                        own.raftIndex(),
                        own.raftApplied(),
                        own.revision(),
                        own.dbSize(),
                        own.dbInUse(),
                        false,
                        List.of(),
                        own.storage(),
                        own.downgrade()),
                third.clusterVersion(),
                List.of(),
                List.of(),
                Optional.empty()));
        assertThat(QuorumGuard.evaluate(new ClusterState(both, Map.of()), third.host()))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).contains("several clusters"));
    }

    @Test
    void the_only_member_can_be_stopped_because_nobody_else_can_answer_for_it() {
        assertThat(QuorumGuard.evaluate(cluster(1, 1), "h1")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void one_of_two_cannot_be_spared() {
        assertThat(QuorumGuard.evaluate(cluster(2, 1), "h2")).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void of_five_none_is_stopped_while_one_cannot_answer_a_read() {
        ClusterState five = cluster(5, 1);
        List<MemberReport> seen = new ArrayList<>(five.reports());
        seen.set(4, unread((MemberReport.Answered) seen.get(4), MemberReason.TIMEOUT, "no answer in time"));
        assertThat(QuorumGuard.evaluate(new ClusterState(seen, Map.of()), "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).contains("h5"));
    }

    /** Three of five would be a quorum, and the next failure its end. */
    @Test
    void of_five_none_is_stopped_while_one_is_lost_until_that_one_is_taken_out() {
        assertThat(QuorumGuard.evaluate(without(cluster(5, 1), "h5"), "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.help()).contains("-e etcd_remove=NAME"));
        assertThat(QuorumGuard.evaluate(cluster(4, 1), "h2")).isInstanceOf(GuardVerdict.Allowed.class);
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
        assertThat(QuorumGuard.evaluate(state, "h3")).isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(QuorumGuard.evaluate(state, "h2")).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void no_member_may_stop_without_a_member_list() {
        assertThat(QuorumGuard.evaluate(
                        new ClusterState(
                                List.of(new MemberReport.Unresponsive(
                                        "h1", MemberReason.CONNECTION_REFUSED, "refused", "")),
                                Map.of()),
                        "h1"))
                .isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void a_healthy_cluster_has_no_findings() {
        assertThat(ClusterHealthCheck.findings(cluster(3, 2))).isEmpty();
    }

    @Test
    void an_auth_rejection_is_not_reported_as_a_lost_quorum() {
        assertThat(ClusterHealthCheck.serving(refused(MemberReason.TIMEOUT))).isPresent();
        assertThat(ClusterHealthCheck.serving(refused(MemberReason.LOGIN_NEEDED)))
                .isEmpty();
    }

    private static ClusterState refused(MemberReason reason) {
        return new ClusterState(
                cluster(3, 1).reports().stream()
                        .map(s -> unread((MemberReport.Answered) s, reason, "the read failed"))
                        .toList(),
                Map.of());
    }

    @Test
    void a_learner_alone_is_no_cluster() {
        MemberReport.Answered first =
                (MemberReport.Answered) cluster(3, 1).reports().getFirst();
        MemberStatus s = first.status();
        MemberStatus learner = Otherwise.status(s, s.leader() + 1, true);
        ClusterState state = new ClusterState(
                List.of(new MemberReport.Answered("h1", learner, "3.7.0", List.of(), List.of(), Optional.empty())),
                Map.of());
        assertThat(ClusterProblem.seen(ClusterHealthCheck.findings(state)))
                .isEqualTo("the cluster: no voting member is on a host of this play");
    }

    @Test
    void nobody_is_stopped_while_the_data_of_one_is_damaged() {
        ClusterState state =
                new ClusterState(Otherwise.alarmed(cluster(3, 1), new MemberAlarm(3, MemberAlarm.CORRUPT)), Map.of());
        assertThat(QuorumGuard.evaluate(state, "h2"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).isEqualTo("h3: alarm CORRUPT"));
        assertThat(QuorumGuard.judgeRollback(state, "h2")).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void everything_that_is_wrong_is_found_at_once() {
        List<MemberReport> seen = Otherwise.alarmed(cluster(3, 1), new MemberAlarm(2, "NOSPACE"));
        seen.remove(2);
        assertThat(ClusterProblem.seen(ClusterHealthCheck.findings(new ClusterState(seen, Map.of()))))
                .contains("member h3", "not on any host of this play", "h2: alarm NOSPACE");
    }

    @Test
    void a_host_whose_member_was_removed_gets_a_new_one_only_when_no_downgrade_is_on() {
        assertThat(helpForStranger(cluster(3, 1)))
                .isEqualTo("exclude it with -l 'all:!h4', or add it as a member: etcd-replace-member.yml");
        assertThat(helpForStranger(lowering()))
                .isEqualTo("exclude it with -l 'all:!h4', or once the downgrade is finished, or cancelled"
                        + " with etcd-downgrade-cancel.yml, add it as a member: etcd-replace-member.yml");
    }

    @Test
    void a_member_with_damaged_data_is_replaced_only_when_no_downgrade_is_on() {
        MemberAlarm damage = new MemberAlarm(1, MemberAlarm.CORRUPT);
        String replace = "replace that member, because its data cannot be repaired: etcdctl member remove";
        assertThat(helpForAlarm(cluster(3, 2), damage)).startsWith(replace);
        assertThat(helpForAlarm(lowering(), damage))
                .startsWith("cancel the downgrade first: etcdctl downgrade cancel; then " + replace)
                .endsWith("only then run etcdctl alarm disarm");
    }

    private static String helpForAlarm(ClusterState state, MemberAlarm alarm) {
        List<MemberReport> seen = Otherwise.alarmed(state, alarm);
        return ClusterProblem.help(ClusterHealthCheck.findings(new ClusterState(seen, Map.of())));
    }

    private static ClusterState lowering() {
        MemberStatus.Downgrade downgrade = new MemberStatus.Downgrade(true, "3.6.0");
        return new ClusterState(
                cluster(3, 1).reports().stream()
                        .map(s -> enabled((MemberReport.Answered) s, downgrade))
                        .toList(),
                Map.of());
    }

    private static String helpForStranger(ClusterState state) {
        List<MemberReport> seen = new ArrayList<>(state.reports());
        seen.add(new MemberReport.Unresponsive("h4", MemberReason.CONNECTION_REFUSED, "no answer", ""));
        return ClusterProblem.help(ClusterHealthCheck.findings(new ClusterState(seen, Map.of())));
    }

    private static MemberReport enabled(MemberReport.Answered a, MemberStatus.Downgrade downgrade) {
        return new MemberReport.Answered(
                a.host(), a.status().with(downgrade), a.clusterVersion(), a.members(), a.alarms(), a.readFailure());
    }

    static ClusterState cluster(int members, long leader) {
        List<ListedMember> listed = LongStream.rangeClosed(1, members)
                .mapToObj(i -> new ListedMember(i, "h" + i, List.of(), List.of(), false))
                .toList();
        return new ClusterState(
                LongStream.rangeClosed(1, members)
                        .<MemberReport>mapToObj(i -> new MemberReport.Answered(
                                "h" + i, status(i, leader), "3.7.0", listed, List.of(), Optional.empty()))
                        .toList(),
                Map.of());
    }

    static MemberStatus status(long id, long leader) {
        return new MemberStatus(
                id,
                CLUSTER,
                "3.7.1",
                leader,
                2,
                100,
                100,
                50,
                1 << 20,
                1 << 19,
                false,
                List.of(),
                Optional.of("3.7.0"),
                Optional.of(new MemberStatus.Downgrade(false, "")));
    }

    private static MemberReport.Answered withList(MemberReport.Answered a, List<ListedMember> listed) {
        return new MemberReport.Answered(a.host(), a.status(), a.clusterVersion(), listed, a.alarms(), a.readFailure());
    }

    private static MemberReport unread(MemberReport.Answered a, MemberReason reason, String why) {
        return new MemberReport.Answered(
                a.host(),
                a.status(),
                a.clusterVersion(),
                List.of(),
                List.of(),
                Optional.of(new MemberReport.ReadFailure(reason, why)));
    }

    private static ClusterState without(ClusterState state, String host) {
        return new ClusterState(
                state.reports().stream()
                        .map(s -> s.host().equals(host)
                                ? new MemberReport.Unresponsive(
                                        host, MemberReason.CONNECTION_REFUSED, "connection refused", "start it")
                                : s)
                        .toList(),
                Map.of());
    }
}
