package dev.rappel.engine.plan.planner;

import dev.rappel.engine.module.Remover;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Task;
import java.util.List;

/** Names what a task iteration would remove if it found it, also if the plan does not expect the task to run. */
record PossibleRemovals(CallResolver calls, PredictedValues predicted) {
    /** @param afterChanges whether earlier tasks may change something, and with it the task's conditions */
    List<String> of(TaskEvaluation iteration, CallResolution resolved, boolean afterChanges) {
        if (resolved instanceof CallResolution.Ready<?, ?> ready) {
            return ready.removals();
        }
        Task task = iteration.task();
        boolean mayRun = afterChanges
                && calls.module(task) instanceof Remover<?, ?>
                && (isHandler(task) || predicted.areUsedBy(iteration.play(), task, iteration.host()));
        return mayRun && calls.ignoringConditions(iteration) instanceof CallResolution.Ready<?, ?> ready
                ? ready.removals()
                : List.of();
    }

    private static boolean isHandler(Task task) {
        return task.includes().stream()
                .anyMatch(include -> include.notification().isPresent());
    }
}
