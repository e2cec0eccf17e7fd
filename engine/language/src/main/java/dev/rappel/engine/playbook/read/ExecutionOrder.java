package dev.rappel.engine.playbook.read;

import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.playbook.read.PlaybookDraft.TaskDraft;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Numbers the tasks of a play in the order in which they can first run, for checking that variables are set before
 * they are used. A handler is numbered at the first flush that may run it, and the guard and the {@code after} hook last.
 */
final class ExecutionOrder {
    private final List<TaskDraft> tasks = new ArrayList<>();
    private final IdentityHashMap<TaskDraft, Integer> numbers = new IdentityHashMap<>();

    ExecutionOrder(PlayDraft play, List<HandlerReader.Named> handlers) {
        play.hook(Hook.BEFORE).forEach(this::add);
        for (TaskDraft task : play.tasks()) {
            add(task);
            if (task.meta().isPresent()) {
                for (HandlerReader.Named handler : handlers) {
                    if (tasks.stream().anyMatch(handler::mayBeNotifiedBy)) {
                        handler.draft().tasks().forEach(this::add);
                    }
                }
            }
        }
        play.allTasks().forEach(this::add);
    }

    private void add(TaskDraft task) {
        if (numbers.putIfAbsent(task, tasks.size()) == null) {
            tasks.add(task);
        }
    }

    List<YamlNode.Mapping> nodes() {
        return tasks.stream().map(TaskDraft::node).toList();
    }

    Optional<TaskDraft> firstRescue() {
        return tasks.stream().filter(TaskDraft::isRescue).findFirst();
    }

    int numberOf(TaskDraft task) {
        return Objects.requireNonNull(numbers.get(task));
    }
}
