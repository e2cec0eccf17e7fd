package dev.rappel.engine.plan;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Optional;

/**
 * A task that changed a host in a run that stopped before all its follow-ups had run. On resume, the task has nothing
 * to do but must still report {@code changed} and notify its handlers.
 *
 * @param host the host that the task ran for
 * @param play the index of the play
 * @param task the index of the task in its play
 * @param title the task's name in the plan
 */
public record EarlierChange(String host, int play, int task, String title) {

    /** Looks up the task in the current plays: by name if that is unique, since the playbook may have been edited. */
    Optional<Task> in(List<Play> plays) {
        List<Task> tasks = play < plays.size() ? plays.get(play).tasks() : List.of();
        List<Task> named = tasks.stream()
                .filter(one ->
                        CallResolver.title(one, _ -> new NameBindings.Unknown()).equals(title))
                .toList();
        return named.size() == 1
                ? Optional.of(named.getFirst())
                : tasks.stream().skip(task).findFirst();
    }
}
