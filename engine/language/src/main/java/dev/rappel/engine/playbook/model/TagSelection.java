package dev.rappel.engine.playbook.model;

import java.util.HashSet;
import java.util.Set;

/**
 * Selects tasks by {@code --tags} and {@code --skip-tags}, following Ansible's rules. A task
 * inherits the tags of its play and includes. {@code always} runs unless explicitly skipped; {@code
 * never} runs only if one of the task's tags is explicitly requested. {@code all}, {@code tagged}
 * and {@code untagged} are also supported.
 *
 * @param only the requested tags; empty means {@code all}
 * @param skip the tags to skip
 */
public record TagSelection(Set<String> only, Set<String> skip) {
    public static final TagSelection ALL = new TagSelection(Set.of(), Set.of());

    /** Built-in tags, which are valid even if no task has them. */
    public static final Set<String> SPECIAL = Set.of("all", "always", "never", "tagged", "untagged");

    public TagSelection {
        only = Set.copyOf(only);
        skip = Set.copyOf(skip);
    }

    /** Whether a task with these tags is selected. */
    public boolean selects(Set<String> tags) {
        return isRequested(tags) && !isSkipped(tags);
    }

    private boolean isRequested(Set<String> tags) {
        if (tags.contains("always")) {
            return true;
        }
        Set<String> requested = only.isEmpty() ? Set.of("all") : only;
        if (intersects(requested, tags)) {
            return true;
        }
        if (tags.contains("never")) {
            return false;
        }
        return requested.contains("all")
                || (requested.contains("tagged") && !tags.isEmpty())
                || (requested.contains("untagged") && tags.isEmpty());
    }

    private boolean isSkipped(Set<String> tags) {
        if (skip.contains("all")) {
            return !tags.contains("always") || skip.contains("always");
        }
        return intersects(skip, tags)
                || (skip.contains("tagged") && !tags.isEmpty())
                || (skip.contains("untagged") && tags.isEmpty());
    }

    private static boolean intersects(Set<String> some, Set<String> others) {
        Set<String> both = new HashSet<>(some);
        both.retainAll(others);
        return !both.isEmpty();
    }
}
