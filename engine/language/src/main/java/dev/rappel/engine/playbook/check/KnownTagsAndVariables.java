package dev.rappel.engine.playbook.check;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The tags and variables of a playbook, used to validate names given on the command line.
 *
 * @param tags the tags of all plays and tasks
 * @param variables the variables that are referenced, read by a module, or defined anywhere other than in {@code -e}
 * @param settings those that a module reads or that have a default
 * @param used those that are referenced
 */
public record KnownTagsAndVariables(Set<String> tags, Set<String> variables, Set<String> settings, Set<String> used) {
    public KnownTagsAndVariables() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    }

    public void addSetting(String name) {
        variables.add(name);
        settings.add(name);
    }
}
