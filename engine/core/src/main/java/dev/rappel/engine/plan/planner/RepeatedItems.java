package dev.rappel.engine.plan.planner;

import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the tasks in which a search for files, removals or unsupported features would only repeat an earlier one. Thread-safe.
 *
 * <p>While the list of an include is unknown, its spare items differ only in what the items before them have made
 * unknown. Once a whole item is planned just as earlier ones were, it makes nothing more unknown, and so all further
 * items are like it. Kubespray has thousands of such tasks.
 */
final class RepeatedItems {
    private record Planned(String list, String task, String host, Class<?> outcome) {}

    private final LearnedValues values;
    private final Set<Planned> seen = ConcurrentHashMap.newKeySet();

    /** By list, the last item that had a task planned in a new way. */
    private final Map<String, Integer> lastDifferent = new ConcurrentHashMap<>();

    private final Set<String> withFindings = ConcurrentHashMap.newKeySet();

    RepeatedItems(LearnedValues values) {
        this.values = values;
    }

    /** Whether a task repeats an earlier one on all of these hosts. */
    boolean contains(Task task, List<String> hosts) {
        return !withFindings.contains(task.span().at())
                && task.scope().spareItems().stream()
                        .anyMatch(item -> item.index() > lastDifferent.getOrDefault(item.list(), 0) + 1
                                && hosts.stream()
                                        .allMatch(host -> values.bindings(host).find(item.list())
                                                instanceof NameBindings.Unknown));
    }

    void add(Task task, String host, PlannedOutcome outcome) {
        for (TaskScope.SpareItem item : task.scope().spareItems()) {
            if (seen.add(new Planned(item.list(), task.span().at(), host, outcome.getClass()))) {
                lastDifferent.merge(item.list(), item.index(), Math::max);
            }
        }
    }

    /** Has a task searched in every item, because the plan lists its finding for each. */
    void addFinding(Task task) {
        withFindings.add(task.span().at());
    }
}
