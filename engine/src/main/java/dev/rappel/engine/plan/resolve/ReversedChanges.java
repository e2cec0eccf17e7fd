package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Revises what a resumed run skips, once its plan is known. Thread-safe.
 *
 * <p>A change and its reversal enclose other tasks, as a stop and a start enclose a migration. The pair is skipped
 * unless the plan has work between them. Likewise, a command with a secret result is skipped unless the plan has a
 * task that it cannot evaluate without that result.
 */
final class ReversedChanges {
    /** The calls that are skipped, with the last change that supersedes each. */
    private final Map<Place, Entry> skipped = new ConcurrentHashMap<>();

    private final Set<Place> reopened = ConcurrentHashMap.newKeySet();
    private final Set<Place> lostResults = ConcurrentHashMap.newKeySet();
    private final Set<Place> neededResults = ConcurrentHashMap.newKeySet();

    void skip(Place call, Entry reversal) {
        skipped.merge(untitled(call), reversal, (one, other) -> one.place().isBefore(other.place()) ? other : one);
    }

    boolean isReopened(Place call) {
        return reopened.contains(untitled(call));
    }

    /** Notes that a call's result is lost, and returns whether a remaining task has turned out to need it. */
    boolean isResultNeeded(Place call) {
        lostResults.add(untitled(call));
        return neededResults.contains(untitled(call));
    }

    private static Place untitled(Place call) {
        return new Place(call.play(), call.task(), call.iteration(), call.host(), "");
    }

    /**
     * Stops skipping the calls that this plan needs after all.
     *
     * @param ignored the tasks that have work in every resumed run
     * @return whether there were any
     */
    boolean reopen(List<PlayPlan> plays, Predicate<TaskPlan> ignored) {
        List<Place> needed = skipped.entrySet().stream()
                .filter(entry -> enclosesWork(entry.getKey(), entry.getValue(), plays, ignored))
                .map(Map.Entry::getKey)
                .toList();
        needed.forEach(skipped::remove);
        boolean more = neededResults.addAll(lostResults.stream()
                .filter(call -> isFollowedByUnknown(call, plays))
                .toList());
        return reopened.addAll(needed) || more;
    }

    /** Whether the host has work after the call and before its reversal, or must redo a reversal that had finished. */
    private static boolean enclosesWork(Place call, Entry reversal, List<PlayPlan> plays, Predicate<TaskPlan> ignored) {
        Place until = reversal.place();
        for (PlayPlan play : plays.subList(call.play(), until.play() + 1)) {
            for (TaskPlan task : play.tasks()) {
                List<PlannedOutcome> outcomes = ignored.test(task) ? List.of() : task.iterations(call.host());
                for (int iteration = 0; iteration < outcomes.size(); iteration++) {
                    Place place = new Place(play.number(), task.number(), iteration, call.host(), "");
                    boolean isEnclosed =
                            reversal.state() == Entry.State.DONE ? !until.isBefore(place) : place.isBefore(until);
                    if (call.isBefore(place) && isEnclosed && isWork(outcomes.get(iteration))) {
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

    private static boolean isFollowedByUnknown(Place call, List<PlayPlan> plays) {
        return plays.stream()
                .skip(call.play())
                .flatMap(play -> play.tasks().stream()
                        .filter(task -> play.number() > call.play() || task.number() > call.task()))
                .flatMap(task -> task.hostPlans().stream())
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .anyMatch(PlannedOutcome.Later.class::isInstance);
    }
}
