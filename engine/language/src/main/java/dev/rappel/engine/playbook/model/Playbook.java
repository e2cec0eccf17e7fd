package dev.rappel.engine.playbook.model;

import java.util.List;
import java.util.Set;

/**
 * A playbook that has passed through all static checks.
 *
 * @param name the file name as given by the user
 * @param plays in execution order, with imports expanded
 * @param knownTags those of its tasks, whether or not they were selected
 */
public record Playbook(String name, List<Play> plays, Set<String> knownTags) {
    public Playbook {
        plays = List.copyOf(plays);
        knownTags = Set.copyOf(knownTags);
    }

    public Playbook(String name, List<Play> plays) {
        this(name, plays, Set.of());
    }

    /** The total number of tasks in all plays. */
    public int taskCount() {
        return plays.stream().mapToInt(p -> p.tasks().size()).sum();
    }

    /** Returns the name without directory and YAML extension, such as {@code site} for {@code plays/site.yml}. */
    public String shortName() {
        return name.substring(name.lastIndexOf('/') + 1).replaceFirst("\\.ya?ml$", "");
    }
}
