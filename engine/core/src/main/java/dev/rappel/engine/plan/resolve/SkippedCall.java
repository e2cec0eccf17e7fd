package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A call that a resumed run skips although the host does not show its result.
 *
 * <p>A change and the one that supersedes it enclose other tasks, as a stop and a start enclose a migration. The pair
 * is skipped unless the plan has work between them. Likewise, a command with a secret result is skipped unless the plan
 * has a task that it cannot evaluate without that result.
 *
 * @param supersededBy empty if it is the result that is lost
 */
public record SkippedCall(Place place, Optional<Entry> supersededBy) {

    /**
     * Returns the calls that a plan needs after all. Each of them is work too, as is the change that had superseded it.
     *
     * @param ignored the modules that have work in every resumed run
     */
    public static Set<Place> needed(Collection<SkippedCall> skipped, List<PlayPlan> plays, Set<String> ignored) {
        Set<Place> needed = new HashSet<>();
        Map<String, List<SkippedCall>> byHost =
                skipped.stream().collect(Collectors.groupingBy(call -> call.place.host()));
        Optional<TaskIndex> lastUnknown = lastUnknown(plays);
        byHost.forEach((host, calls) -> {
            Deque<Place> work = work(host, plays, ignored);
            Consumer<SkippedCall> need = call -> {
                if (needed.add(call.place)) {
                    work.add(call.place);
                    call.supersededBy.map(Entry::place).ifPresent(work::add);
                }
            };
            calls.stream()
                    .filter(call -> call.supersededBy.isEmpty())
                    .filter(call -> lastUnknown
                            .filter(task -> task.compareTo(call.place.taskIndex()) > 0)
                            .isPresent())
                    .forEach(need);
            while (!work.isEmpty()) {
                Place next = work.remove();
                calls.stream().filter(call -> call.encloses(next)).forEach(need);
            }
        });
        return needed;
    }

    /** Having to redo the superseding change counts too, if that had finished. */
    private boolean encloses(Place work) {
        return place.isBefore(work)
                && supersededBy
                        .filter(until ->
                                until.hasSucceeded() ? !until.place().isBefore(work) : work.isBefore(until.place()))
                        .isPresent();
    }

    private static Deque<Place> work(String host, List<PlayPlan> plays, Set<String> ignored) {
        Deque<Place> work = new ArrayDeque<>();
        for (PlayPlan play : plays) {
            for (TaskPlan task : play.tasks()) {
                List<PlannedOutcome> outcomes = ignored.contains(task.module()) ? List.of() : task.iterations(host);
                IntStream.range(0, outcomes.size())
                        .filter(iteration -> isWork(outcomes.get(iteration)))
                        .forEach(iteration -> work.add(new Place(play.number(), task.number(), iteration, host, "")));
            }
        }
        return work;
    }

    /** A leadership transfer is not work: it is planned on whichever host leads now. */
    private static boolean isWork(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Blocked
                || outcome.changingActs().stream().anyMatch(act -> !act.followsRole());
    }

    private static Optional<TaskIndex> lastUnknown(List<PlayPlan> plays) {
        return plays.stream()
                .flatMap(play -> play.tasks().stream()
                        .filter(task -> task.outcomes().anyMatch(PlannedOutcome.Later.class::isInstance))
                        .map(task -> new TaskIndex(play.number(), task.number())))
                .max(Comparator.naturalOrder());
    }
}
