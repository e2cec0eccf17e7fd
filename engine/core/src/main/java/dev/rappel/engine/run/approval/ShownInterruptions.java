package dev.rappel.engine.run.approval;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.TaskPlan;
import java.util.List;
import java.util.Optional;

/**
 * Finds the interruptions that a plan has not counted, as certain or possible. An allowance lets a task do more after a
 * side effect, but an operator signs the number of restarts.
 */
final class ShownInterruptions {
    private ShownInterruptions() {}

    /** @param isCommand whether the acts are a user's command, which the plan shows as text or as known later */
    static List<Act> missing(TaskPlan task, String host, boolean isCommand, List<Act> needed) {
        if (isCommand || isShown(task, host)) {
            return List.of();
        }
        // A handover falls to whichever host leads, and is shown with the play's guard.
        return needed.stream()
                .filter(act -> act.kind().changes() && ExpectedInterruption.isDeclaredBy(act))
                .filter(act -> !act.followsRole() && !act.isPrecaution())
                .toList();
    }

    private static boolean isShown(TaskPlan task, String host) {
        Optional<TaskPlan.HostPlan> own = task.on(host);
        if (own.filter(ShownInterruptions::interruptsOrStarts).isPresent()) {
            return true;
        }
        // The work of a `run_once` task or of the last host may fall to another host than the plan has named.
        boolean mayMove = own.isEmpty() || !task.allowance().permits().isEmpty();
        return mayMove && task.hostPlans().stream().anyMatch(ShownInterruptions::interruptsOrStarts);
    }

    /** A service that keeps crashing alternates between needing a start and needing a restart. */
    private static boolean interruptsOrStarts(TaskPlan.HostPlan host) {
        return !host.interruptions().isEmpty() || host.changingActs().anyMatch(ExpectedInterruption::needsHooks);
    }
}
