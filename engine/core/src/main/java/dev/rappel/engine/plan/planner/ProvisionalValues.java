package dev.rappel.engine.plan.planner;

import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.stream.Stream;

/**
 * The results of read-only commands that have run before the planned changes which precede them, and the values that
 * follow from those. They only let a plan show what is likely: every task that needs one counts as known later.
 * Thread-safe.
 */
final class ProvisionalValues {
    private final LearnedValues values = new LearnedValues();
    private volatile boolean empty = true;

    boolean isEmpty() {
        return empty;
    }

    /** Keeps the provisional values of an iteration, and forgets those that it replaces. */
    void record(Task task, String host, PlannedCallResult call) {
        if (!empty) {
            Stream.concat(task.assignedNames().stream(), task.register().stream())
                    .forEach(name -> values.markUnknown(host, name));
        }
        if (call.outcome().isKnownLater()
                && call.result().isPresent()
                && task.loop().isEmpty()) {
            empty = false;
            task.register()
                    .ifPresent(name -> values.put(
                            host,
                            name,
                            task.results().format().ofIteration(call.result().get())));
            call.facts().ifPresent(facts -> facts.forEach((name, value) -> values.put(host, name, value)));
        }
    }

    /** Returns a host's values, with the provisional ones in the place of those that are unknown. */
    NameBindings over(String host, NameBindings learned) {
        NameBindings assumed = values.bindings(host);
        return name -> {
            NameBindings.Bound certain = learned.find(name);
            return certain instanceof NameBindings.Unknown && assumed.find(name) instanceof NameBindings.Known known
                    ? known
                    : certain;
        };
    }
}
