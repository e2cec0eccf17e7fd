package dev.rappel.engine.plan;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import java.util.List;
import java.util.Optional;

/**
 * A task that changed a host in a run that stopped before all dependent tasks had run. On resume, the task has
 * nothing to do but must still report {@code changed}. The task is identified by index, because line numbers shift
 * when the playbook is edited and a file may be included twice.
 *
 * @param host the host that the task ran for
 * @param play the index of the play
 * @param task the index of the task in its play
 */
public record EarlierChange(String host, int play, int task) {
    /** Looks up the task in the current plays. */
    Optional<Task> in(List<Play> plays) {
        return plays.stream()
                .skip(play)
                .findFirst()
                .flatMap(now -> now.tasks().stream().skip(task).findFirst());
    }
}
