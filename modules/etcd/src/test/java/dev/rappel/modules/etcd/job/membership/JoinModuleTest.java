package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.change.restart.MemberRestartModule;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JoinModuleTest {
    private static final Act PROMOTION = JoinStep.Promote.act("m4", List.of(FakeCluster.url(4)));
    private static final ModuleCall<JoinArguments> CALL = ModuleCall.of(JoinPlannerTest.arguments(Optional.empty()));

    private final JoinModule module =
            new JoinModule(TestMember.discovery(), new MemberRestartModule(BinaryVersionCache.none()));

    @Test
    void no_member_joins_while_the_data_is_in_doubt() {
        assertThat(change(Optional.empty(), List.of())).isInstanceOf(Change.Some.class);
        assertThat(change(Optional.empty(), List.of(new ClusterProblem("h1", "alarm CORRUPT", ""))))
                .isInstanceOf(Change.Blocked.class);
    }

    @Test
    void a_refusal_blocks_the_remaining_acts() {
        assertThat(change(Optional.of(Failure.of(Failure.Kind.REFUSED, "its data directory is in use")), List.of()))
                .isInstanceOf(Change.Blocked.class);
    }

    @Test
    void the_voters_are_compared_first() {
        assertThat(JoinModule.afterComparison(JoinPlanner.Remaining.of(List.of(PROMOTION))))
                .extracting(Act::kind)
                .containsExactly(Act.Kind.CHECK, PROMOTION.kind());
        assertThat(JoinModule.afterComparison(JoinPlanner.Remaining.of(List.of())))
                .isEmpty();
    }

    @Test
    void the_voters_are_compared_before_a_join_that_is_left_to_the_operator() {
        assertThat(JoinModule.afterComparison(new JoinPlanner.Remaining(List.of(), Optional.of("kubeadm join"))))
                .extracting(Act::kind)
                .containsExactly(Act.Kind.CHECK);
    }

    @Test
    void a_change_of_membership_is_never_rolled_back() {
        JoinModule.State state = state(Optional.empty(), List.of());
        assertThat(module.undo(state, CALL, new Change.Some<>(state.left(), state, Set.of())))
                .isInstanceOf(Undo.Impossible.class);
    }

    private Change<JoinModule.State> change(Optional<Failure> refusal, List<ClusterProblem> divergence) {
        return module.diff(state(refusal, divergence), CALL);
    }

    private static JoinModule.State state(Optional<Failure> refusal, List<ClusterProblem> divergence) {
        return new JoinModule.State(List.of(PROMOTION), refusal, divergence, List.of(), Notices.NONE);
    }
}
