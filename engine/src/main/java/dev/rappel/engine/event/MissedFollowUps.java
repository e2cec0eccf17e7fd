package dev.rappel.engine.event;

import dev.rappel.engine.plan.EarlierChange;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Tasks that a run has not reached and another one would skip: those that ask whether an earlier
 * task has changed something, such as the reload of a service after its configuration. Next time
 * the earlier one finds nothing to change, unless the run is resumed.
 *
 * @param tasks a line for each task on each host
 * @param changes what they ask for
 */
public record MissedFollowUps(List<String> tasks, Set<EarlierChange> changes) {
    public MissedFollowUps {
        tasks = List.copyOf(tasks);
        changes = Set.copyOf(changes);
    }

    /**
     * The advice to an operator; empty where nothing was missed.
     *
     * @param shown what may be shown of a line
     */
    public String help(UnaryOperator<String> shown) {
        return tasks.isEmpty()
                ? ""
                : "continue with `rappel resume`: a new run would find nothing changed and skip\n  "
                        + String.join("\n  ", tasks.stream().map(shown).toList());
    }
}
