package dev.rappel.ansible.vars;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host that joins a group during the run. */
public record Membership(String host, String group) {
    /** Returns the value that a task stores. */
    public static Value write(List<Membership> memberships) {
        return new Value.ListValue(memberships.stream()
                .<Value>map(one -> new Value.ListValue(List.of(new Value.Text(one.host), new Value.Text(one.group))))
                .toList());
    }

    static List<Membership> read(Value stored) {
        List<Membership> memberships = new ArrayList<>();
        for (Value entry : stored instanceof Value.ListValue(var entries) ? entries : List.<Value>of()) {
            if (entry instanceof Value.ListValue(var pair)
                    && pair.getFirst() instanceof Value.Text(String host)
                    && pair.getLast() instanceof Value.Text(String group)) {
                memberships.add(new Membership(host, group));
            }
        }
        return memberships;
    }

    /** Whether the inventory already has the host in the group. */
    public boolean existsIn(Inventory inventory) {
        return group.equals(HostGroup.ALL)
                || inventory
                        .host(host)
                        .filter(found -> found.groups().contains(group))
                        .isPresent();
    }

    /** Returns the inventory with these hosts in these groups. They leave {@code ungrouped}. */
    public static Inventory apply(Collection<Membership> memberships, Inventory inventory) {
        SequencedMap<String, SequencedSet<String>> added = new LinkedHashMap<>();
        memberships.stream()
                .filter(one -> inventory.hostNames().contains(one.host) && !one.existsIn(inventory))
                .forEach(one -> added.computeIfAbsent(one.group, _ -> new LinkedHashSet<>())
                        .add(one.host));
        if (added.isEmpty()) {
            return inventory;
        }
        SequencedMap<String, Host> hosts = new LinkedHashMap<>();
        inventory.hosts().forEach(host -> hosts.put(host.name(), host));
        added.forEach((group, names) -> {
            List<String> joined = withAncestors(group, inventory).toList();
            names.forEach(name -> hosts.computeIfPresent(name, (_, host) -> join(host, joined)));
        });
        Map<String, Host> shared = inventory.sharedHosts().stream().collect(Collectors.toMap(Host::name, host -> host));
        return inventory.withMembers(new Inventory.Members(groups(added, inventory), hosts, shared));
    }

    /** Returns the variables of a host that has joined these groups. */
    static VariableLayers variables(
            List<Membership> memberships, Host host, Inventory inventory, DiagnosticCollector problems) {
        Inventory joined = apply(memberships, inventory).withVarsOfNewGroups(problems);
        Comparator<HostGroup> precedence = Comparator.comparingInt(HostGroup::depth)
                .thenComparingLong(HostGroup::priority)
                .thenComparing(HostGroup::name);
        List<String> groups = joined.host(host.name()).orElse(host).groups().stream()
                .flatMap(name -> joined.group(name).stream())
                .sorted(precedence)
                .map(HostGroup::name)
                .toList();
        return joined.vars(new Host(host.name(), host.declared(), groups));
    }

    private static Stream<String> withAncestors(String group, Inventory inventory) {
        return Stream.concat(
                Stream.of(group),
                inventory.groups().stream()
                        .filter(parent -> parent.children().contains(group)
                                && !parent.name().equals(HostGroup.ALL))
                        .flatMap(parent -> withAncestors(parent.name(), inventory)));
    }

    /** Returns the groups that the host enters or leaves by this membership. */
    Stream<String> changedGroups(Inventory inventory) {
        List<String> before = inventory.host(host).map(Host::groups).orElse(List.of());
        return Stream.concat(
                withAncestors(group, inventory).filter(name -> !before.contains(name)),
                before.stream().filter(HostGroup.UNGROUPED::equals));
    }

    private static Host join(Host host, List<String> groups) {
        return new Host(
                host.name(),
                host.declared(),
                Stream.concat(host.groups().stream(), groups.stream())
                        .filter(name -> !name.equals(HostGroup.UNGROUPED))
                        .distinct()
                        .toList());
    }

    private static SequencedMap<String, HostGroup> groups(
            SequencedMap<String, SequencedSet<String>> added, Inventory inventory) {
        SequencedMap<String, HostGroup> groups = new LinkedHashMap<>();
        for (HostGroup group : inventory.groups()) {
            SequencedSet<String> members = new LinkedHashSet<>(group.hosts());
            switch (group.name()) {
                case HostGroup.ALL -> inventory.hostsOf(group).forEach(host -> members.add(host.name()));
                case HostGroup.UNGROUPED -> added.values().forEach(members::removeAll);
                default -> members.addAll(added.getOrDefault(group.name(), new LinkedHashSet<>()));
            }
            groups.put(
                    group.name(),
                    new HostGroup(
                            group.name(),
                            group.declared(),
                            List.copyOf(members),
                            group.children(),
                            group.depth(),
                            group.priority()));
        }
        added.forEach((name, members) ->
                groups.putIfAbsent(name, new HostGroup(name, Optional.empty(), List.copyOf(members), List.of(), 1, 1)));
        return groups;
    }
}
