package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.registry.Modules;
import java.util.List;
import java.util.Optional;

/**
 * The inputs for reading a playbook.
 *
 * @param inventory the inventory; if empty, there are no hosts and only the playbook's own variables are defined
 * @param limit restricts each play's hosts; empty for no restriction
 * @param extra the {@code -e} variables, where later definitions override earlier ones
 * @param tags selects the tasks to run
 * @param ansible whether playbooks are Ansible's, and where roles and collections are installed
 */
public record PlaybookContext(
        Modules modules,
        Optional<Inventory> inventory,
        Optional<HostLimit> limit,
        List<InventoryVariable> extra,
        TagSelection tags,
        AnsibleSettings ansible) {
    public PlaybookContext {
        extra = List.copyOf(extra);
    }

    /** Returns a context with no inventory, limit, extra variables or tag filter. */
    public static PlaybookContext of(Modules modules) {
        return new PlaybookContext(
                modules, Optional.empty(), Optional.empty(), List.of(), TagSelection.ALL, AnsibleSettings.NONE);
    }

    public PlaybookContext with(Inventory some) {
        return new PlaybookContext(modules, Optional.of(some), limit, extra, tags, ansible);
    }

    public PlaybookContext with(TagSelection some) {
        return new PlaybookContext(modules, inventory, limit, extra, some, ansible);
    }

    public PlaybookContext with(List<InventoryVariable> some) {
        return new PlaybookContext(modules, inventory, limit, some, tags, ansible);
    }

    public PlaybookContext with(AnsibleSettings some) {
        return new PlaybookContext(modules, inventory, limit, extra, tags, some);
    }

    VariableLayers.Layer extraLayer() {
        return VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.EXTRA, ""), extra);
    }
}
