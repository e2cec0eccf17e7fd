package dev.rappel.engine.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides which reversed changes a resumed run skips. A change and its reversal enclose other tasks, as a stop and a
 * start enclose a migration. The pair is skipped unless the new plan has work between them. Thread-safe.
 */
final class ReversedChanges {
    /** The reversed changes that are skipped, with the current index of their tasks. */
    private final Map<FinishedChange, Integer> skipped = new ConcurrentHashMap<>();

    private final Set<FinishedChange> reopened = ConcurrentHashMap.newKeySet();

    /** Returns the change, without its reversal if it has been reopened. */
    FinishedChange matched(FinishedChange change, int task) {
        if (change.reversal().isEmpty() || reopened.contains(change)) {
            return change.withReversal(Optional.empty());
        }
        skipped.put(change, task);
        return change;
    }

    /**
     * Stops skipping the changes that enclose planned work.
     *
     * @param ignored the tasks that have work in every resumed run
     * @return whether there were any
     */
    boolean reopen(List<PlayPlan> plays, Predicate<TaskPlan> ignored) {
        List<FinishedChange> needed = skipped.entrySet().stream()
                .filter(entry -> enclosesWork(entry.getKey(), entry.getValue(), plays, ignored))
                .map(Map.Entry::getKey)
                .toList();
        needed.forEach(skipped::remove);
        return reopened.addAll(needed);
    }

    /** Whether the host has work after the change, up to and including its reversal. */
    private static boolean enclosesWork(
            FinishedChange change, int index, List<PlayPlan> plays, Predicate<TaskPlan> ignored) {
        FinishedChange.Reversal reversal = change.reversal().orElseThrow();
        int moved = reversal.play() == change.play() ? index - change.task() : 0;
        int[] first = {change.play(), index, change.iteration()};
        int[] last = {reversal.play(), reversal.task() + moved, reversal.iteration()};
        for (PlayPlan play : plays) {
            for (TaskPlan task : play.tasks()) {
                List<PlannedOutcome> outcomes = ignored.test(task) ? List.of() : task.iterations(change.host());
                for (int iteration = 0; iteration < outcomes.size(); iteration++) {
                    int[] position = {play.number(), task.number(), iteration};
                    if (Arrays.compare(first, position) < 0
                            && Arrays.compare(position, last) <= 0
                            && isWork(outcomes.get(iteration))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** A leadership transfer is not work: it is planned on whichever host leads now. */
    private static boolean isWork(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Blocked
                || outcome.changingActs().stream().anyMatch(act -> !act.followsRole());
    }
}
