package dev.rappel.cli.rehearse;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Compares a plan with a run of the same playbooks on the twin, task by task. Performs no I/O.
 *
 * <p>The acts cannot be compared in full, as those of a saved plan are: the twin has another cluster ID, other
 * certificates, and possibly another leader.
 */
final class MissingChanges {
    /** A task, and the hosts for which the twin did not perform its change. */
    record Missing(String task, List<String> hosts) {}

    /** What one iteration of a task does for a host. */
    private record Change(int play, String where, String title, String host, List<Act> acts) {
        boolean isOfSameTask(Change other) {
            return play == other.play && where.equals(other.where);
        }

        /** Whether it interrupts something if the other does, and touches each existing file that the other does. */
        boolean covers(Change other) {
            return isOfSameTask(other)
                    && (interrupts() || !other.interrupts())
                    && other.acts.stream()
                            .filter(act -> act.kind() != Act.Kind.CREATE
                                    && act.subject().startsWith("/"))
                            .allMatch(act ->
                                    acts.stream().anyMatch(own -> own.subject().equals(act.subject())));
        }

        private boolean interrupts() {
            return acts.stream().anyMatch(act -> act.kind() == Act.Kind.INTERRUPT);
        }
    }

    /** One iteration of a task for a host, in the twin's plan. */
    private record Iteration(int play, int task, int index, String host) {
        static Iteration of(Place place) {
            return new Iteration(place.play(), place.task(), place.iteration(), place.host());
        }
    }

    private MissingChanges() {}

    /** @param twin empty if nothing was run */
    static List<Missing> of(Plan expected, Optional<RecordedRun> twin) {
        List<Change> missing = new ArrayList<>(planned(expected).values());
        List<Change> unused =
                new ArrayList<>(twin.map(MissingChanges::rehearsed).orElse(List.of()));
        cancelOut(missing, unused, (done, planned) -> done.host().equals(planned.host()) && done.covers(planned));
        // A task that is meant for the leader, or runs once, may fall to another member of the twin.
        cancelOut(missing, unused, Change::covers);
        Map<String, SortedSet<String>> hosts = new LinkedHashMap<>();
        missing.forEach(change ->
                hosts.computeIfAbsent(change.title(), _ -> new TreeSet<>()).add(change.host()));
        return hosts.entrySet().stream()
                .map(task -> new Missing(task.getKey(), List.copyOf(task.getValue())))
                .toList();
    }

    private static void cancelOut(List<Change> missing, List<Change> unused, BiPredicate<Change, Change> matches) {
        for (Change planned : List.copyOf(missing)) {
            unused.stream()
                    .filter(done -> matches.test(done, planned))
                    .findFirst()
                    .ifPresent(done -> {
                        unused.remove(done);
                        missing.remove(planned);
                    });
        }
    }

    /** Leaves out the acts that depend on which member leads, and the tasks that run only after a failure. */
    private static Map<Iteration, Change> planned(Plan plan) {
        Map<Iteration, Change> changes = new LinkedHashMap<>();
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                for (TaskPlan.HostPlan host : task.hostPlans()) {
                    for (int i = 0; i < host.iterations().size(); i++) {
                        List<Act> acts = host.iterations().get(i).changingActs().stream()
                                .filter(act -> !act.followsRole())
                                .toList();
                        if (!acts.isEmpty() && !task.onFailure() && task.hook().isEmpty()) {
                            changes.put(
                                    new Iteration(play.number(), task.number(), i, host.host()),
                                    new Change(play.number(), task.where(), task.title(), host.host(), acts));
                        }
                    }
                }
            }
        }
        return changes;
    }

    /**
     * Returns the changes that the run performed, and those that it planned but then found unnecessary, as it would in
     * production. A failed change does not count, even if the playbook tolerates the failure.
     */
    private static List<Change> rehearsed(RecordedRun run) {
        Set<Iteration> unnecessary = new HashSet<>();
        for (Event event : run.events()) {
            if (event instanceof Event.TaskEnded ended && ended.end() != Event.TaskEnd.FAILED) {
                unnecessary.add(Iteration.of(ended.place()));
            }
        }
        Map<Iteration, Change> changes = new LinkedHashMap<>();
        for (Entry entry : run.entries()) {
            Place place = entry.place();
            unnecessary.remove(Iteration.of(place));
            if (entry.hasSucceeded() || entry.onlyRead()) {
                TaskPlan task = run.plan().plays().get(place.play()).tasks().get(place.task());
                changes.put(
                        Iteration.of(place),
                        new Change(place.play(), task.where(), task.title(), place.host(), entry.acts()));
            }
        }
        planned(run.plan()).forEach((iteration, change) -> {
            if (unnecessary.contains(iteration)) {
                changes.put(iteration, change);
            }
        });
        return List.copyOf(changes.values());
    }
}
