package dev.rappel.engine.plan.planner;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tracks which of the values that tasks set are only predictions. A task that fails with a predicted value may succeed
 * in the run, but one that fails with constants and gathered facts will not.
 */
final class PredictedValues {
    private final CallResolver calls;
    private final LearnedValues values;

    /** The names whose values a change cannot affect. */
    private final Set<String> settled = new HashSet<>();

    /** The variables that may be set, or set differently, in the run. */
    private final Set<String> unsettled = new HashSet<>();

    PredictedValues(CallResolver calls, LearnedValues values) {
        this.calls = calls;
        this.values = values;
    }

    /** Records the variables that a task is about to set on these hosts. Not thread-safe. */
    void add(Play play, Task task, List<Host> hosts) {
        settled.addAll(task.results().format().factNames());
        if (task.module().anyName().isPresent()) {
            boolean predicted = hosts.stream().anyMatch(host -> areUsedBy(play, task, host));
            (predicted ? unsettled : settled).addAll(task.assignedNames());
        }
    }

    /** Whether a task depends on a predicted value, and may therefore become valid at run time. */
    boolean areUsedBy(Play play, Task task, Host host) {
        NameBindings learned = values.bindings(host.name());
        AtomicBoolean used = new AtomicBoolean();
        NameBindings tracked = asked -> {
            NameBindings.Bound found = learned.find(asked);
            String name = NameBindings.Qualified.parse(asked).name();
            if (unsettled.contains(name) || !(found instanceof NameBindings.Absent || isSettled(task, name))) {
                used.set(true);
            }
            return found;
        };
        calls.iterations(play, task, host, tracked).forEach(call -> call.prepare(tracked));
        return used.get();
    }

    private boolean isSettled(Task task, String name) {
        // An include's stored outcome is settled if the values that it was derived from are.
        return settled.contains(name)
                || task.includes().stream()
                        .anyMatch(include -> include.id().equals(name)
                                && include.when().stream().allMatch(condition -> isSettled(condition)));
    }

    private boolean isSettled(Expression condition) {
        return settled.containsAll(condition.names()) && Collections.disjoint(unsettled, condition.names());
    }
}
