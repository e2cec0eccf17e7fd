package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import java.util.List;
import java.util.Optional;

/**
 * A group of hosts.
 *
 * @param declared where the group is first declared; empty for an implicit {@code all} or {@code
 *     ungrouped}
 * @param hosts the names of its direct hosts, in declaration order
 * @param children the names of its direct child groups, in declaration order
 * @param depth the length of the longest path from {@code all}; variables of deeper groups take
 *     precedence
 * @param priority {@code ansible_group_priority}, 1 by default; at equal depth, the higher priority
 *     takes precedence
 */
public record HostGroup(
        String name,
        Optional<SourceSpan> declared,
        List<String> hosts,
        List<String> children,
        int depth,
        int priority) {
    /** The group that contains every host. */
    public static final String ALL = "all";

    /** The group of hosts that belong to no other group. */
    public static final String UNGROUPED = "ungrouped";

    public HostGroup {
        hosts = List.copyOf(hosts);
        children = List.copyOf(children);
    }

    @Override
    public String toString() {
        return name;
    }
}
