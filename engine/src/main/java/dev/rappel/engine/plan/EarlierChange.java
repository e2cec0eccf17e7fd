package dev.rappel.engine.plan;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.List;

/**
 * A task that changed a host in a run that stopped before all its follow-ups had run. On resume, the task has nothing
 * to do but must still report {@code changed} and notify its handlers.
 *
 * @param host the host that the task ran for
 * @param play the index of the play
 * @param task the index of the task in its play
 * @param title the task's name in the plan
 * @param namesakes the indexes of all tasks with that name in the play, in order
 */
public record EarlierChange(String host, int play, int task, String title, List<Integer> namesakes) {
    public EarlierChange {
        namesakes = List.copyOf(namesakes);
    }

    /** Describes a task of a recorded plan. */
    public static EarlierChange of(String host, PlayPlan play, int task) {
        String title = play.tasks().get(task).title();
        List<Integer> namesakes = play.tasks().stream()
                .filter(other -> other.title().equals(title))
                .map(TaskPlan::number)
                .toList();
        return new EarlierChange(host, play.number(), task, title, namesakes);
    }

    /**
     * Looks up the task in the current plays: by name, since the playbook may have been edited. If an edit has made the
     * name ambiguous, returns all its tasks that notify, so that the plan shows a handler too many rather than too few.
     */
    List<Task> in(List<Play> plays) {
        List<Task> tasks = play < plays.size() ? plays.get(play).tasks() : List.of();
        List<Task> named = tasks.stream()
                .filter(one ->
                        CallResolver.title(one, _ -> new NameBindings.Unknown()).equals(title))
                .toList();
        if (named.size() == 1) {
            return named;
        }
        if (named.size() == namesakes.size()) {
            return List.of(named.get(namesakes.indexOf(task)));
        }
        List<Task> notifying =
                named.stream().filter(one -> !one.notified().isEmpty()).toList();
        return notifying.isEmpty() ? tasks.stream().skip(task).limit(1).toList() : notifying;
    }
}
