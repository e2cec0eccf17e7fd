package dev.rappel.engine.playbook.model;

import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Optional;

/** Selects the hosts of a play from groups that the tasks of earlier plays build. */
@FunctionalInterface
public interface HostSelection {
    /**
     * Returns the selected hosts in order, or empty if they depend on a value that is not known yet.
     *
     * @param learned the values that tasks have set, on any host
     */
    Optional<List<String>> hosts(NameBindings learned);
}
