package dev.rappel.engine.journal;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The pending tasks of a stopped run that run only if an earlier task reports a change, such as a reload after a
 * configuration change.
 *
 * @param tasks one line per task
 */
public record MissedFollowUps(List<String> tasks) {
    public MissedFollowUps {
        tasks = List.copyOf(tasks);
    }

    /**
     * Returns advice for the operator; empty if nothing was missed.
     *
     * @param mask masks the secrets in a line
     */
    public String help(UnaryOperator<String> mask) {
        return tasks.isEmpty()
                ? ""
                : "these tasks follow a change, and are still due:\n  "
                        + String.join("\n  ", tasks.stream().map(mask).toList());
    }
}
