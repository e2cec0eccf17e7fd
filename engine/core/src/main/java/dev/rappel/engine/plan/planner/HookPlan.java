package dev.rappel.engine.plan.planner;

import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import java.util.List;
import java.util.Optional;

/**
 * Selects the hosts on which the hooks of a play will run.
 *
 * @param number that of the play
 * @param planned the plans of the tasks so far; the hooks follow all others
 */
record HookPlan(CallResolver calls, Play play, int number, List<TaskPlan> planned) {

    /** Returns those of the hosts that run a task. */
    List<String> hostsOf(Task task, List<String> hosts) {
        return task.hook()
                .map(hook -> hosts.stream().filter(host -> isDue(hook, host)).toList())
                .orElse(hosts);
    }

    /** Adds the hosts that do not run the task. */
    TaskPlan complete(TaskPlan task, List<String> hosts) {
        return task.hook().isEmpty()
                ? task
                : task.withHostPlans(hosts.stream()
                        .map(host -> task.on(host)
                                .orElseGet(() -> new TaskPlan.HostPlan(
                                        host,
                                        List.of(new PlannedOutcome.Skipped(
                                                stage(host).isPresent()
                                                        ? "it has run"
                                                        : "the host is not interrupted")))))
                        .toList());
    }

    private boolean isDue(Hook hook, String host) {
        return switch (hook) {
            case BEFORE -> mayInterrupt(host) && !stage(host).equals(Optional.of(OpenHooks.Stage.BEFORE_FINISHED));
            case AFTER -> mayInterrupt(host) || stage(host).isPresent();
        };
    }

    private Optional<OpenHooks.Stage> stage(String host) {
        return calls.ledger().openHooks(number, host).map(OpenHooks::stage);
    }

    private boolean mayInterrupt(String host) {
        return planned.stream()
                .filter(task -> task.hook().isEmpty() && !task.onFailure() && !task.readOnly())
                .anyMatch(task -> task.iterations(host).stream()
                        .anyMatch(outcome -> outcome.changingActs().stream().anyMatch(ExpectedInterruption::needsHooks)
                                || (outcome.isKnownLater()
                                        && mayDisrupt(play.tasks().get(task.number())))));
    }

    private boolean mayDisrupt(Task task) {
        return calls.module(task).mayDisrupt(task.argumentSources());
    }
}
