package dev.rappel.ansible.vars;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.value.NameBindings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The variables of a host that {@code group_by} or {@code add_host} may put into groups which have some. Thread-safe. */
final class JoinedVariables {
    private final Host host;
    private final Inventory inventory;
    private final RuntimeGroups groups;
    private final List<GroupChange> changes;
    private final VariableLayers widest;
    private final Set<String> names = new HashSet<>();

    private JoinedVariables(Host host, Inventory inventory, RuntimeGroups groups, List<GroupChange> changes) {
        this.groups = groups;
        this.host = host;
        this.inventory = inventory;
        this.changes = changes;
        this.widest = after(
                changes.stream().flatMap(change -> change.named().stream()).toList());
        names.addAll(gained(inventory.vars(host), widest));
    }

    /** Returns empty if none of the tasks so far gives the host a variable. */
    static Optional<JoinedVariables> of(Host host, Inventory inventory, RuntimeGroups groups) {
        List<GroupChange> relevant = groups.changes().stream()
                .filter(change -> change.named().stream()
                        .anyMatch(one -> one.host().equals(host.name())
                                && one.changedGroups(inventory).anyMatch(inventory::hasGroupVariables)))
                .toList();
        return relevant.isEmpty()
                ? Optional.empty()
                : Optional.of(new JoinedVariables(host, inventory, groups, relevant));
    }

    /** Returns the names in the layers that a host has gained. */
    static List<String> gained(VariableLayers before, VariableLayers after) {
        Set<VariableOrigin> had =
                before.layers().stream().map(VariableLayers.Layer::origin).collect(Collectors.toSet());
        return after.layers().stream()
                .filter(layer -> !had.contains(layer.origin()))
                .flatMap(layer -> layer.variables().keySet().stream())
                .toList();
    }

    /** Returns the variables of a host that has joined every group that it may. */
    VariableLayers widest() {
        return widest;
    }

    boolean mayDefine(String name) {
        return names.contains(name);
    }

    /** Returns empty while it is unknown which groups the host has joined. */
    Optional<VariableLayers> current(NameBindings learned) {
        return GroupChange.stored(changes, learned).map(this::after);
    }

    private VariableLayers after(List<Membership> all) {
        return groups.variablesAfter(
                all.stream().filter(one -> one.host().equals(host.name())).toList(), host, inventory);
    }
}
