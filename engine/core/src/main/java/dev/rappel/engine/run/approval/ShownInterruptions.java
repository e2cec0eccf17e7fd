package dev.rappel.engine.run.approval;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.TaskPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds the interruptions that a plan has not counted, as certain or possible. An allowance lets a task do more after a
 * side effect, but an operator signs the number of restarts.
 */
final class ShownInterruptions {
    private ShownInterruptions() {}

    /**
     * @param isCommand whether the acts are a user's command, which the plan shows as text or as known later
     * @param others on how many other hosts the task has interrupted something since the plan
     */
    static List<Act> missing(TaskPlan task, String host, boolean isCommand, LongSupplier others, List<Act> needed) {
        boolean interrupts = needed.stream().anyMatch(ExpectedInterruption::isDeclaredBy);
        if (isCommand || !interrupts || (isShown(task, host) && isWithinCount(task, others))) {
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

    /** Work that moves to another host still happens only as often as the plan has counted it. */
    private static boolean isWithinCount(TaskPlan task, LongSupplier others) {
        if (task.allowance().permits().isEmpty()) {
            return true;
        }
        long shown = task.hostPlans().stream()
                .filter(ShownInterruptions::interruptsOrStarts)
                .count();
        return others.getAsLong() < shown;
    }

    /** A service that keeps crashing alternates between needing a start and needing a restart. */
    private static boolean interruptsOrStarts(TaskPlan.HostPlan host) {
        return !host.interruptions().isEmpty() || host.changingActs().anyMatch(ExpectedInterruption::needsHooks);
    }
}
