package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftGroup;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Builds the group hierarchy from an {@link InventoryDraft}. Puts every group under {@code all} and every host in a
 * group, computes depths and detects cycles. Each step visits each group and host once.
 */
final class GroupHierarchyBuilder {
    /** The maximum nesting depth of groups. Deeper nesting is reported as an error. */
    private static final int MAX_DEPTH = 100;

    private final InventoryDraft draft;
    private final Map<String, List<String>> parents = new HashMap<>();
    private final Map<String, Integer> depths = new HashMap<>();
    private final Map<List<String>, List<String>> ancestors = new HashMap<>();

    private GroupHierarchyBuilder(InventoryDraft draft) {
        this.draft = draft;
    }

    /** Returns the groups and hosts. A cycle among the groups is reported and broken. */
    static Inventory.Members of(InventoryDraft draft) {
        return new GroupHierarchyBuilder(draft).members();
    }

    private Inventory.Members members() {
        SequencedMap<String, Boolean> top = new LinkedHashMap<>();
        top.put(HostGroup.UNGROUPED, true);
        draft.known(HostGroup.ALL).children.keySet().forEach(child -> top.put(child, true));
        draft.groups
                .values()
                .forEach(group ->
                        group.children.keySet().forEach(child -> parents(child).add(group.name)));
        for (String name : draft.groups.sequencedKeySet()) {
            if (!name.equals(HostGroup.ALL) && parents(name).isEmpty()) {
                parents(name).add(HostGroup.ALL);
                top.put(name, true);
            }
        }
        if (!parents(HostGroup.UNGROUPED).contains(HostGroup.ALL)) {
            parents(HostGroup.UNGROUPED).add(HostGroup.ALL);
        }
        countDepths(List.copyOf(top.keySet()));
        return new Inventory.Members(groups(List.copyOf(top.keySet())), hosts(), Map.of());
    }

    private List<String> parents(String group) {
        return parents.computeIfAbsent(group, _ -> new ArrayList<>());
    }

    /** Computes each group's longest path from {@code all}, in topological order. */
    private void countDepths(List<String> top) {
        Map<String, Integer> waiting = new HashMap<>();
        draft.groups.keySet().forEach(name -> waiting.put(name, parents(name).size()));
        Deque<String> ready = new ArrayDeque<>();
        ready.add(HostGroup.ALL);
        depths.put(HostGroup.ALL, 0);
        while (!ready.isEmpty()) {
            String group = ready.remove();
            int childDepth = depths.getOrDefault(group, 0) + 1;
            List<String> children = group.equals(HostGroup.ALL)
                    ? top
                    : List.copyOf(draft.known(group).children.keySet());
            for (String child : children) {
                depths.merge(child, childDepth, Math::max);
                if (waiting.merge(child, -1, Integer::sum) == 0) {
                    ready.add(child);
                    checkDepth(child, childDepth);
                }
            }
            waiting.remove(group);
        }
        if (!waiting.isEmpty()) {
            reportCycle(waiting.keySet());
        }
    }

    private void checkDepth(String group, int depth) {
        SourceSpan span = draft.known(group).declared;
        if (depth == MAX_DEPTH + 1 && span != null) {
            draft.problems.add(Diagnostic.error(
                    InventoryErrorCode.TOO_LARGE, "groups are nested more than " + MAX_DEPTH + " levels deep", span));
        }
    }

    /**
     * Reports a cycle, found by following parents from an unprocessed group until a group repeats.
     */
    private void reportCycle(Set<String> unprocessed) {
        String group = unprocessed.iterator().next();
        Set<String> walked = new LinkedHashSet<>();
        while (walked.add(group)) {
            String from = group;
            group = parents(from).stream()
                    .filter(unprocessed::contains)
                    .findFirst()
                    .orElse(from);
        }
        List<String> cycle = new ArrayList<>(walked);
        cycle = cycle.subList(cycle.indexOf(group), cycle.size()).reversed();
        List<SourceSpan> edges = new ArrayList<>();
        for (int i = 0; i < cycle.size(); i++) {
            DraftGroup parent = draft.known(cycle.get(i));
            SourceSpan edge = parent.children.get(cycle.get((i + 1) % cycle.size()));
            if (edge != null) {
                edges.add(edge);
            }
        }
        Diagnostic found = edges.isEmpty()
                ? Diagnostic.error(InventoryErrorCode.GROUP_CYCLE, "groups form a cycle")
                : Diagnostic.error(
                        InventoryErrorCode.GROUP_CYCLE,
                        "groups form a cycle: " + String.join(" → ", cycle) + " → " + cycle.getFirst(),
                        edges.getLast());
        for (SourceSpan edge : edges.subList(0, Math.max(0, Math.min(10, edges.size() - 1)))) {
            found = found.related(edge, "and here");
        }
        draft.problems.add(found.help("remove one of these children"));
    }

    private SequencedMap<String, HostGroup> groups(List<String> top) {
        SequencedMap<String, List<String>> direct = directGroups();
        Set<String> ungrouped = new LinkedHashSet<>();
        Set<String> grouped = new LinkedHashSet<>();
        direct.forEach((host, groups) -> {
            List<String> others = ancestors(groups).stream()
                    .filter(g -> !g.equals(HostGroup.UNGROUPED))
                    .toList();
            (others.isEmpty() ? ungrouped : grouped).add(host);
        });
        SequencedMap<String, HostGroup> result = new LinkedHashMap<>();
        for (DraftGroup group : draft.groups.values()) {
            Set<String> hosts = new LinkedHashSet<>(group.hosts);
            if (group.name.equals(HostGroup.UNGROUPED)) {
                hosts.removeAll(grouped);
                hosts.addAll(ungrouped);
            }
            result.put(
                    group.name,
                    new HostGroup(
                            group.name,
                            Optional.ofNullable(group.declared),
                            List.copyOf(hosts),
                            group.name.equals(HostGroup.ALL) ? top : List.copyOf(group.children.keySet()),
                            depths.getOrDefault(group.name, 0),
                            group.priority));
        }
        return result;
    }

    private SequencedMap<String, List<String>> directGroups() {
        SequencedMap<String, List<String>> direct = new LinkedHashMap<>();
        draft.hosts.keySet().forEach(host -> direct.put(host, new ArrayList<>()));
        draft.groups
                .values()
                .forEach(group -> group.hosts.forEach(host ->
                        direct.computeIfAbsent(host, _ -> new ArrayList<>()).add(group.name)));
        return direct;
    }

    private SequencedMap<String, Host> hosts() {
        SequencedMap<String, Host> result = new LinkedHashMap<>();
        SequencedMap<String, List<String>> direct = directGroups();
        draft.hosts.values().forEach(host -> {
            List<String> groups = new ArrayList<>(ancestors(direct.getOrDefault(host.name, List.of())));
            if (groups.size() > 1) {
                groups.remove(HostGroup.UNGROUPED);
            } else if (groups.isEmpty()) {
                groups.add(HostGroup.UNGROUPED);
            }
            result.put(host.name, new Host(host.name, host.declared, groups));
        });
        return result;
    }

    /**
     * Returns the groups and their ancestors except {@code all}, in ascending order of precedence.
     */
    private List<String> ancestors(List<String> groups) {
        List<String> known = ancestors.get(groups);
        if (known != null) {
            return known;
        }
        Set<String> found = new LinkedHashSet<>();
        Deque<String> todo = new ArrayDeque<>(groups);
        while (!todo.isEmpty()) {
            String group = todo.remove();
            if (!group.equals(HostGroup.ALL) && found.add(group)) {
                todo.addAll(parents(group));
            }
        }
        List<String> sorted = found.stream()
                .sorted(Comparator.comparingInt((String g) -> depths.getOrDefault(g, 0))
                        .thenComparingInt(g -> draft.known(g).priority)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        ancestors.put(List.copyOf(groups), sorted);
        return sorted;
    }
}
