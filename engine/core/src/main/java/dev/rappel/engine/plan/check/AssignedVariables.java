package dev.rappel.engine.plan.check;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which variables the tasks will set on which hosts, for checks that run before their values
 * are known.
 */
final class AssignedVariables {
    private final Map<String, Set<String>> hosts = new HashMap<>();

    /** The variables that a task sets on its delegate, which may be any host. */
    private final Set<String> delegated = new HashSet<>();

    /** Adds the variables that a play's tasks set. */
    void addPlay(Play play) {
        for (Task task : play.tasks()) {
            task.runtimeNames()
                    .forEach(n -> hosts.computeIfAbsent(n, _ -> new HashSet<>()).addAll(play.hosts()));
            if (task.results().delegateFacts()) {
                delegated.addAll(task.assignedNames());
            }
        }
    }

    /** Returns a host's bindings before the run, in which all assigned variables are unknown. */
    NameBindings on(String host) {
        return asked -> {
            NameBindings.Qualified name = NameBindings.Qualified.parse(asked);
            return delegated.contains(name.name())
                            || hosts.getOrDefault(name.name(), Set.of())
                                    .contains(name.host().orElse(host))
                    ? new NameBindings.Unknown()
                    : new NameBindings.Absent();
        };
    }
}
