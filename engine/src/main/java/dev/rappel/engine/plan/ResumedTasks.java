package dev.rappel.engine.plan;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Matches the tasks of a playbook with those recorded by the run being resumed. The playbook may have been edited
 * since that run.
 */
final class ResumedTasks {
    /** @param name the task's name, unrendered if it depends on the host */
    private record Position(int play, int task, String name, boolean uniqueName, ModuleUse moduleUse) {}

    private final IdentityHashMap<Task, Position> positions = new IdentityHashMap<>();
    private final ReversedChanges reversed = new ReversedChanges();
    private final ResumeState state;
    private final Map<String, List<FinishedChange>> finishedByHost;

    ResumedTasks(List<Play> plays, ResumeState state) {
        this.state = state;
        this.finishedByHost = state.finished().stream().collect(Collectors.groupingBy(FinishedChange::host));
        if (state.equals(ResumeState.NONE)) {
            return;
        }
        for (int play = 0; play < plays.size(); play++) {
            List<Task> tasks = plays.get(play).tasks();
            List<String> names = tasks.stream()
                    .map(task -> CallResolver.title(task, _ -> new NameBindings.Unknown()))
                    .toList();
            List<String> modules =
                    tasks.stream().map(task -> task.module().name()).toList();
            for (int task = 0; task < tasks.size(); task++) {
                String name = names.get(task);
                positions.put(
                        tasks.get(task),
                        new Position(
                                play,
                                task,
                                name,
                                Collections.frequency(names, name) == 1,
                                ModuleUse.of(modules, task)));
            }
        }
    }

    ResumeState state() {
        return state;
    }

    ReversedChanges reversed() {
        return reversed;
    }

    /** Returns the change that this iteration completed with the same arguments. */
    Optional<ResumedCall> finished(
            Task task, String host, int iteration, String title, CallResolution.Ready<?, ?> call) {
        Position position = positions.get(task);
        if (position == null) {
            return Optional.empty();
        }
        return finishedByHost.getOrDefault(host, List.of()).reversed().stream()
                .filter(change -> change.iteration() == iteration && isSameTask(change, position, title))
                .filter(change -> change.arguments()
                        .map(digest -> digest.equals(call.arguments().get()))
                        // Only its name distinguishes one arbitrary command from another.
                        .orElseGet(() -> hasName(change, position, title)
                                || change.interrupts()
                                || !call.changesAnything(change.acts())))
                .findFirst()
                .map(change ->
                        new ResumedCall(reversed.matched(change, position.task()), other -> hadStarted(other, change)));
    }

    private boolean hadStarted(String host, FinishedChange change) {
        return state.batches().stream()
                .limit(change.batch() + 1L)
                .anyMatch(
                        batch -> batch.play() == change.play() && batch.hosts().contains(host));
    }

    /**
     * Returns the hosts that completed a {@code run_once} task on behalf of this host, most recent first. A play with a
     * single batch runs it on behalf of all hosts, including those that were unreachable.
     */
    List<String> runOnceExecutors(Play play, Task task, String host) {
        Position position = positions.get(task);
        if (position == null || !task.runOnce()) {
            return List.of();
        }
        boolean singleBatch =
                !play.strategy().rolls() && play.strategy().partition().isEmpty();
        return state.finished().reversed().stream()
                .filter(change -> isSameTask(change, position, position.name()))
                .filter(change -> singleBatch || batchOf(change).contains(host))
                .map(FinishedChange::host)
                .distinct()
                .filter(play.hosts()::contains)
                .toList();
    }

    private List<String> batchOf(FinishedChange change) {
        return change.batch() == FinishedChange.UNKNOWN_BATCH
                ? List.of(change.host())
                : state.batches().get(change.batch()).hosts();
    }

    /**
     * Whether the change was made by this task, which may have been moved within its play or renamed. Without a digest
     * of the arguments to confirm it, an equal index is not sufficient.
     */
    private static boolean isSameTask(FinishedChange change, Position position, String title) {
        return change.play() == position.play()
                && ((position.uniqueName() && hasName(change, position, title))
                        || (change.arguments().isPresent()
                                ? change.task() == position.task()
                                : change.moduleUse().equals(position.moduleUse())));
    }

    private static boolean hasName(FinishedChange change, Position position, String title) {
        return change.title().equals(title) || change.title().equals(position.name());
    }

    /** Returns the recorded result of the nearest task with the same module in the same play. */
    Optional<Value.MapValue> result(Task task, String host) {
        Position position = positions.get(task);
        if (position == null) {
            return Optional.empty();
        }
        return state.results().reversed().stream()
                .filter(result -> result.host().equals(host)
                        && result.play() == position.play()
                        && result.module().equals(task.module().name()))
                .min(Comparator.comparingInt(result -> Math.abs(result.task() - position.task())))
                .map(ResumeState.TaskResult::result);
    }
}
