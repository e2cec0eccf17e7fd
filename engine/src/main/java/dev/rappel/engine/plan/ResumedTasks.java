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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Matches the tasks of a playbook with those recorded by the run being resumed. The playbook may have been edited
 * since that run.
 */
final class ResumedTasks {
    private record Position(int play, int task, boolean uniqueName) {}

    private final IdentityHashMap<Task, Position> positions = new IdentityHashMap<>();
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
            for (int task = 0; task < tasks.size(); task++) {
                positions.put(
                        tasks.get(task), new Position(play, task, Collections.frequency(names, names.get(task)) == 1));
            }
        }
    }

    ResumeState state() {
        return state;
    }

    /**
     * Returns the change that this iteration completed with the same arguments. A task that has
     * moved within its play is matched by name.
     */
    Optional<FinishedChange> finished(Task task, String host, int iteration, String title, Supplier<String> arguments) {
        Position position = positions.get(task);
        if (position == null) {
            return Optional.empty();
        }
        return finishedByHost.getOrDefault(host, List.of()).reversed().stream()
                .filter(change -> change.play() == position.play() && change.turn() == iteration)
                .filter(change -> change.task() == position.task()
                        || (position.uniqueName() && change.title().equals(title)))
                .filter(change -> change.arguments()
                        .map(digest -> digest.equals(arguments.get()))
                        .orElseGet(() -> change.title().equals(title)))
                .findFirst();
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
