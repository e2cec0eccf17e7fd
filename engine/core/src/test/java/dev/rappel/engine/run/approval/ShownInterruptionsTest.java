package dev.rappel.engine.run.approval;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ShownInterruptionsTest {
    private static final Act WRITE = Act.quiet(Act.Kind.CHANGE, "/etc/app.conf", "content");
    private static final Act RESTART = new Act(
                    Act.Kind.CHANGE, "app.service", "restart", Optional.empty(), true, List.of())
            .withEffects(List.of(new Disruption(new Disruption.Unit("app.service"), Disruption.Extent.UNKNOWN)));

    /** Returns a task that restarts h1, and has nothing to do on h2. */
    private static TaskPlan task() {
        List<TaskPlan.HostPlan> hosts = List.of(
                new TaskPlan.HostPlan(
                        "h1", List.of(new PlannedOutcome.Acts(List.of(RESTART), Optional.empty(), new TreeSet<>()))),
                new TaskPlan.HostPlan("h2", List.of(new PlannedOutcome.Same())));
        return new TaskPlan(0, "Restart", "systemd", "site.yml:3:5", false, false, List.of(), List.of(), hosts);
    }

    @Test
    void a_restart_is_allowed_only_on_a_host_for_which_the_plan_has_one() {
        assertThat(ShownInterruptions.missing(task(), "h1", false, () -> 0, List.of(WRITE, RESTART)))
                .isEmpty();
        assertThat(ShownInterruptions.missing(task(), "h2", false, () -> 0, List.of(WRITE, RESTART)))
                .containsExactly(RESTART);
    }

    @Test
    void a_restart_that_may_move_to_another_host_happens_only_as_often_as_it_is_counted() {
        Allowance anyHost = new Allowance(List.of(new Permit(new PermitScope.Anything(), Cause.RUN)));
        TaskPlan moving = new TaskPlan(
                0,
                "Restart",
                "systemd",
                "",
                false,
                false,
                List.of(),
                List.of(),
                task().hostPlans(),
                anyHost,
                Optional.empty());

        assertThat(ShownInterruptions.missing(moving, "h2", false, () -> 0, List.of(RESTART)))
                .isEmpty();
        assertThat(ShownInterruptions.missing(moving, "h2", false, () -> 1, List.of(RESTART)))
                .containsExactly(RESTART);
        assertThat(ShownInterruptions.missing(moving, "h1", false, () -> 1, List.of(RESTART)))
                .containsExactly(RESTART);
    }
}
