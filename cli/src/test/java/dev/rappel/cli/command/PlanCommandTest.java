package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The exit codes of {@code plan}. */
final class PlanCommandTest {
    private static final PlannedOutcome SAME = new PlannedOutcome.Same();
    private static final PlannedOutcome LATER = new PlannedOutcome.Later("earlier tasks");
    private static final PlannedOutcome BLOCKED = new PlannedOutcome.Blocked("a file", "it is not there", "");

    private static ExitCode code(boolean detailed, PlannedOutcome... hostPlans) {
        TaskPlan.HostPlan host = new TaskPlan.HostPlan("h1", List.of(hostPlans));
        TaskPlan task = new TaskPlan(0, "A task", "command", "p.yml:1:1", List.of(host));
        PlayPlan play = new PlayPlan(0, "all", "", false, List.of("h1"), List.of(task));
        PlanRequest asked =
                new PlanRequest(List.of("p.yml"), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        return PlanCommand.code(new Plan("7K3", Instant.EPOCH, asked, List.of(), List.of(play)), detailed);
    }

    private static PlannedOutcome act(Act.Kind kind) {
        Act act = Act.quiet(kind, "/srv/a", "new");
        return new PlannedOutcome.Acts(List.of(act), Optional.empty(), new TreeSet<>());
    }

    @Test
    void exit_code_2_means_changes_or_possible_changes() {
        assertThat(code(true, SAME, act(Act.Kind.CREATE))).isEqualTo(ExitCode.CHANGES_PRESENT);
        assertThat(code(true, SAME, LATER)).isEqualTo(ExitCode.CHANGES_PRESENT);
        assertThat(code(true, SAME, act(Act.Kind.CHECK))).isEqualTo(ExitCode.DONE);
    }

    @Test
    void without_detailed_exitcode_only_a_blocked_plan_fails() {
        assertThat(code(false, act(Act.Kind.CREATE), LATER)).isEqualTo(ExitCode.DONE);
        assertThat(code(true, BLOCKED, LATER)).isEqualTo(ExitCode.REFUSED);
    }
}
