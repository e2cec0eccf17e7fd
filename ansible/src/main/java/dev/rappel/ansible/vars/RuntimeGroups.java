package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The groups that the tasks of a run build, and their effect on {@code groups} and {@code group_names}. It is filled
 * while the playbooks are read, and is thread-safe afterwards.
 */
public final class RuntimeGroups {
    static final String GROUP_NAMES = "group_names";
    private static final String GROUPS = "groups";

    private final List<GroupChange> changes = new ArrayList<>();

    /** The inventory with the {@code group_vars} of each playbook directory. */
    private final Map<Path, Inventory> inventories = new HashMap<>();

    private final Map<Joined, VariableLayers> joined = new ConcurrentHashMap<>();

    private record Joined(List<Membership> memberships, String host, Inventory inventory) {}

    public void add(GroupChange change) {
        changes.add(change);
    }

    public void addPlaybookDirectory(Path directory, Inventory withItsVariables) {
        inventories.putIfAbsent(directory, withItsVariables);
    }

    /** Returns the tasks that have been read so far. */
    public List<GroupChange> changes() {
        return List.copyOf(changes);
    }

    /** Returns the run-time names of what those tasks store. */
    public Set<String> keys() {
        return changes.stream().map(GroupChange::key).collect(Collectors.toSet());
    }

    /** Returns what those tasks store, by run-time name, if they add all the memberships that they name, or none. */
    public Map<String, Value> assumed(boolean allJoined) {
        return changes.stream()
                .collect(Collectors.toMap(
                        GroupChange::key,
                        change -> Membership.write(allJoined ? List.copyOf(change.named()) : List.of())));
    }

    /** Returns a group whose variables the host would gain or lose in any play. */
    public Optional<String> groupWithVariables(Membership membership) {
        return inventories.values().stream()
                .flatMap(inventory -> membership.changedGroups(inventory).filter(inventory::hasGroupVariables))
                .findFirst();
    }

    /** Returns the variables that a membership adds in the plays read so far, and reports the errors in their files. */
    public List<String> variablesOf(Membership membership, DiagnosticCollector problems) {
        return inventories.values().stream()
                .flatMap(inventory -> inventory.host(membership.host()).stream()
                        .flatMap(host -> JoinedVariables.gained(
                                inventory.vars(host),
                                Membership.variables(List.of(membership), host, inventory, problems))
                                .stream()))
                .toList();
    }

    /** Returns the variables of a host with these memberships. They are kept, because that reads {@code group_vars}. */
    VariableLayers variablesAfter(List<Membership> memberships, Host host, Inventory inventory) {
        return joined.computeIfAbsent(
                new Joined(memberships, host.name(), inventory),
                _ -> Membership.variables(memberships, host, inventory, new DiagnosticCollector()));
    }

    int count() {
        return changes.size();
    }

    /** Returns the variable {@code groups}. A group that no task may change is known in any case. */
    Binding groups(Inventory inventory, NameBindings learned) {
        return changes.isEmpty()
                ? new Binding.Known(inventory.groupsValue())
                : new Binding.Mapping(name -> members(name, inventory, learned), () -> names(inventory, learned));
    }

    private Binding members(String group, Inventory inventory, NameBindings learned) {
        return GroupChange.stored(
                        changes.stream()
                                .filter(one -> one.mayChangeGroup(group))
                                .toList(),
                        learned)
                .map(added -> Membership.apply(added, inventory).groupsValue().fields())
                .map(groups -> Optional.ofNullable(groups.get(group))
                        .<Binding>map(Binding.Known::new)
                        .orElseGet(() -> new Binding.Undefined(GROUPS + "['" + group + "']")))
                .orElseGet(() -> new Binding.Unknown(GROUPS));
    }

    /** Includes the groups that may exist, whose members are unknown. */
    private List<String> names(Inventory inventory, NameBindings learned) {
        SequencedSet<String> names = new LinkedHashSet<>(inventory.groupNames());
        for (GroupChange change : changes) {
            GroupChange.stored(List.of(change), learned)
                    .ifPresentOrElse(
                            added -> added.forEach(one -> names.add(one.group())),
                            () -> names.addAll(change.changedGroups()));
        }
        return List.copyOf(names);
    }

    /** Returns the variable {@code group_names}, or empty if no task may change it. */
    Optional<Binding> groupNames(Host host, Inventory inventory, NameBindings learned) {
        List<GroupChange> relevant =
                changes.stream().filter(one -> one.mayChangeHost(host.name())).toList();
        if (relevant.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(GroupChange.stored(relevant, learned)
                .map(added ->
                        Membership.apply(added, inventory).host(host.name()).orElse(host))
                .<Binding>map(joined -> new Binding.Known(new Value.ListValue(joined.groups().stream()
                        .sorted()
                        .<Value>map(Value.Text::new)
                        .toList())))
                .orElseGet(() -> new Binding.Unknown(GROUP_NAMES)));
    }
}
