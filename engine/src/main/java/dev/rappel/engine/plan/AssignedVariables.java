package dev.rappel.engine.plan;

import dev.rappel.engine.module.DeclaredOutput;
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

    /** Adds the variables that a play's tasks set. */
    void addPlay(Play play) {
        for (Task task : play.tasks()) {
            Set<String> names = new HashSet<>(RegisteredResultBuilder.setBy(task));
            task.register().ifPresent(names::add);
            task.module().facts().stream().map(DeclaredOutput::name).forEach(names::add);
            names.forEach(n -> hosts.computeIfAbsent(n, _ -> new HashSet<>()).addAll(play.hosts()));
        }
    }

    /** Returns a host's bindings before the run, in which all assigned variables are unknown. */
    NameBindings on(String host) {
        return name -> hosts.getOrDefault(name, Set.of()).contains(host)
                ? new NameBindings.Unknown()
                : new NameBindings.Absent();
    }
}
