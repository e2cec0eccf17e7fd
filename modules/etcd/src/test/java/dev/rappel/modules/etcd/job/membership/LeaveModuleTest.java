package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaveModuleTest {
    private final LeaveModule module = new LeaveModule(TestMember.discovery());

    @Test
    void the_only_member_stays() {
        assertThat(change(0)).isInstanceOf(Change.Blocked.class);
        assertThat(change(2)).isInstanceOf(Change.Blocked.class);
    }

    @Test
    void only_a_member_that_differs_may_leave_two_voters() {
        assertThat(change(2, false, List.of(), true)).isInstanceOf(Change.Some.class);
    }

    @Test
    void a_voter_leaves_only_after_a_comparison_and_not_while_the_data_is_in_doubt() {
        assertThat(((Change.Some<?>) change(3)).acts())
                .first()
                .extracting(Act::kind)
                .isEqualTo(Act.Kind.CHECK);
        assertThat(change(3, false, List.of(new ClusterProblem("h1", "alarm CORRUPT", "")), false))
                .isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_learner_may_always_leave() {
        assertThat(change(2, true)).isInstanceOf(Change.Some.class);
    }

    @Test
    void one_of_two_is_removed_before_it_is_stopped() {
        assertThat(((Change.Some<?>) change(1)).acts().get(1).steps()).isEmpty();
        assertThat(((Change.Some<?>) change(3)).acts().get(1).steps()).hasSize(1);
    }

    @Test
    void one_of_two_may_leave_while_both_are_healthy_and_the_other_one_leads() throws Exception {
        ClusterState pair = LostMemberSearchTest.cluster(2, Set.of());
        assertThat(verdict(pair, "h2")).isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(verdict(pair, "h1"))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.remedy()).isPresent());
        assertThat(verdict(LostMemberSearchTest.cluster(2, Set.of(1L)), "h2")).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(verdict(LostMemberSearchTest.cluster(4, Set.of(1L)), "h2")).isInstanceOf(GuardVerdict.Denied.class);
    }

    /** Which leads by then: the one that leaves ends before it has answered, if it is slow. */
    @Test
    void the_one_that_stays_is_asked_to_remove_the_other() throws Exception {
        ClusterState pair = LostMemberSearchTest.cluster(2, Set.of());
        assertThat(MembershipChange.coordinator(pair, List.of(called("h2"), called("h1")))
                        .name())
                .isEqualTo("h1");
        assertThat(MembershipChange.coordinator(pair, List.of(called("h2"))).name())
                .isEqualTo("h2");
    }

    @Test
    void a_joining_host_counts_once_before_and_after_its_learner_is_added() throws Exception {
        ClusterState three = LostMemberSearchTest.cluster(3, Set.of());
        List<ListedMember> withLearner = new ArrayList<>(three.listed());
        withLearner.add(new ListedMember(4, "", List.of(), List.of(), true));

        assertThat(votersWhenH4ReplacesM3(three, three.listed())).isEqualTo(3);
        assertThat(votersWhenH4ReplacesM3(three, withLearner)).isEqualTo(3);
    }

    private static int votersWhenH4ReplacesM3(ClusterState serving, List<ListedMember> listed) throws Exception {
        List<MemberReport> reports = new ArrayList<>();
        serving.answered().forEach(member -> reports.add(ClusterStates.withList(member, listed)));
        reports.add(new MemberReport.Unresponsive("h4", MemberReason.TIMEOUT, "it does not answer", ""));
        ClusterState cluster = new ClusterState(reports, Map.of());
        return LeaveModule.votersAfterRemoval(cluster, MembersToRemove.find(List.of("m3"), cluster, Map.of()));
    }

    private static HostAccess called(String name) {
        return new LocalHost() {
            @Override
            public String name() {
                return name;
            }
        };
    }

    private static GuardVerdict verdict(ClusterState cluster, String host) throws Exception {
        return LeaveModule.ofTwo((GuardVerdict.Denied) ClusterStates.verdict(cluster, host), cluster, host);
    }

    private Change<LeaveModule.State> change(int voters) {
        return change(voters, false);
    }

    private Change<LeaveModule.State> change(int voters, boolean learner) {
        return change(voters, learner, List.of(), false);
    }

    private Change<LeaveModule.State> change(
            int voters, boolean learner, List<ClusterProblem> divergence, boolean dissents) {
        ListedMember member = new ListedMember(2, "m2", List.of(), List.of(), learner);
        return module.diff(
                new LeaveModule.State(
                        Optional.of(member), voters, Optional.of(TestMember.of()), List.of(), divergence, dissents),
                ModuleCall.of(LostMemberSearchTest.arguments("m2")));
    }
}
