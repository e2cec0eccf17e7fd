package dev.rappel.engine.plan.planner;

import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.disruption.PlannedStep;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.playbook.model.Play;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the iterations that have no work in the plan, and may have some in the run: a command before them may change
 * what they manage, or what the task that notifies them manages. Thread-safe.
 */
final class SideEffectWork {
    private record HostTask(String host, TaskIndex task) {}

    private final CallResolver calls;
    private final Set<String> hostsWithSideEffects = ConcurrentHashMap.newKeySet();
    private final Set<HostTask> mayWork = ConcurrentHashMap.newKeySet();

    SideEffectWork(CallResolver calls) {
        this.calls = calls;
    }

    /**
     * Records an iteration, and returns whether it is such a one.
     *
     * @param plays the plays up to that of the iteration
     * @param follows the tasks whose changes trigger it
     */
    boolean add(PlannedStep step, PlannedOutcome outcome, List<Play> plays, List<TaskIndex> follows) {
        boolean found = switch (outcome) {
            case PlannedOutcome.Same _ ->
                (hostsWithSideEffects.contains(step.host())
                                || step.knownTarget()
                                        .filter(hostsWithSideEffects::contains)
                                        .isPresent())
                        && step.mayChangeHost(calls);
            case PlannedOutcome.Skipped _ ->
                follows.stream().anyMatch(task -> mayWork.contains(new HostTask(step.host(), task)))
                        && !FollowUps.assumingChanges(plays, step.evaluation(), calls)
                                .isEmpty();
            default -> false;
        };
        if (found) {
            mayWork.add(new HostTask(
                    step.host(), new TaskIndex(step.place().play(), step.place().task())));
        } else if (step.onPath() && outcome.isUnpredictable() && step.mayChangeHost(calls) && !onlyControlsUnit(step)) {
            hostsWithSideEffects.add(step.host());
            step.knownTarget().ifPresent(hostsWithSideEffects::add);
        }
        return found;
    }

    /** Otherwise each restart would make all later ones look possible. */
    private boolean onlyControlsUnit(PlannedStep step) {
        return calls.module(step.task()) instanceof UnitController<?, ?> && !step.isCommand(calls);
    }
}
