package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The planned start that ends a stop, with the work between the two.
 *
 * @param between the work on the stop's host
 * @param anywhere the work of each task on one of its hosts
 */
record StartAfterStop(
        TaskIndex task,
        List<MayStart> starts,
        PendingChange change,
        List<PendingChange> between,
        List<PendingChange> anywhere) {

    /**
     * Searches the plan behind a stop. Returns empty if the plan shows no such start.
     *
     * @param endsStop whether starting a target brings back what the stop takes down
     * @param delegates whether a task may run on another host than its own
     * @param drifted whether a command has run, so that a task may have work although the plan shows none
     */
    static Optional<StartAfterStop> find(
            List<PlayPlan> plays,
            Place stop,
            Predicate<Disruption.Target> endsStop,
            Predicate<TaskIndex> delegates,
            boolean drifted) {
        List<PendingChange> between = new ArrayList<>();
        List<PendingChange> anywhere = new ArrayList<>();
        for (PlayPlan play : plays.subList(stop.play(), plays.size())) {
            int first = play.number() == stop.play() ? stop.task() + 1 : 0;
            for (TaskPlan task : play.tasks().subList(first, play.tasks().size())) {
                TaskIndex index = new TaskIndex(play.number(), task.number());
                boolean delegated = delegates.test(index);
                if (delegated) {
                    // The plan does not name the delegate, which may be this host.
                    task.sampleChanges().forEach(_ -> between.add(unknownWork(task)));
                }
                for (PlannedOutcome outcome : task.on(stop.host())
                        .filter(_ -> !delegated)
                        .map(TaskPlan.HostPlan::iterations)
                        .orElse(List.of())) {
                    List<MayStart> starts = UpcomingStart.startsOf(outcome.changingActs()).stream()
                            .filter(start -> endsStop.test(start.target()))
                            .map(start -> new MayStart(start.target(), true))
                            .toList();
                    if (!starts.isEmpty()) {
                        return task.pendingChange(outcome)
                                .map(change -> new StartAfterStop(index, starts, change, between, anywhere));
                    }
                    task.pendingChange(outcome).ifPresent(between::add);
                    if (drifted && outcome instanceof PlannedOutcome.Same && !task.readOnly()) {
                        between.add(unknownWork(task));
                    }
                }
                anywhere.addAll(task.sampleChanges());
            }
        }
        return Optional.empty();
    }

    private static PendingChange unknownWork(TaskPlan task) {
        return new PendingChange(task.module(), List.of(), false);
    }
}
