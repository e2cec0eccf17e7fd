package dev.rappel.engine.playbook.check;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The tags and variables of a playbook, used to validate names given on the command line.
 *
 * @param tags tags of any play or task
 * @param variables variables that are defined other than by {@code -e}, referenced, or read by a
 *     module
 */
public record KnownTagsAndVariables(Set<String> tags, Set<String> variables) {
    public KnownTagsAndVariables() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>());
    }
}
