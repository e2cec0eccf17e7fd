package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.inventory.InventoryVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select hosts and set variables, shared by all commands that use an inventory. */
@OptionGroup(Heading.INVENTORY)
public final class InventoryOptions {
    @Option(
            names = {"-i", "--inventory"},
            paramLabel = "INVENTORY",
            description = "Inventory file, directory or comma-separated host list. Repeatable.")
    private List<String> inventories = new ArrayList<>();

    @Option(
            names = {"-e", "--extra-vars"},
            paramLabel = "NAME=VALUE|@FILE",
            description = "Set variables with the highest precedence. Repeatable.")
    private List<String> extra = new ArrayList<>();

    @Option(
            names = {"-l", "--limit"},
            paramLabel = "PATTERN",
            description = "Limit to hosts matching the pattern; @FILE reads one pattern per line.")
    private @Nullable String limit;

    @Mixin
    private AccessOptions access = new AccessOptions();

    private Map<String, List<InventoryVariable>> hostVariables = Map.of();

    public InventoryOptions() {}

    /** Recreates the options of an earlier command. */
    public InventoryOptions(List<String> inventories, List<String> extra, Optional<String> limit) {
        this.inventories = List.copyOf(inventories);
        this.extra = List.copyOf(extra);
        this.limit = limit.orElse(null);
    }

    /** Recreates the options of an earlier command, with the given login and vault options. */
    public InventoryOptions(
            List<String> inventories, List<String> extra, Optional<String> limit, AccessOptions access) {
        this(inventories, extra, limit);
        this.access = access;
    }

    /** Returns a copy with another inventory, and more variables for its hosts and for {@code -e}. */
    InventoryOptions on(String inventory, Map<String, List<InventoryVariable>> variables, List<String> moreExtra) {
        InventoryOptions copy = new InventoryOptions(
                List.of(inventory),
                Stream.concat(extra.stream(), moreExtra.stream()).toList(),
                limit(),
                access);
        copy.hostVariables = Map.copyOf(variables);
        return copy;
    }

    /** Returns a copy with another limit and other {@code -e} arguments. */
    InventoryOptions with(Optional<String> otherLimit, List<String> otherExtra) {
        InventoryOptions copy = new InventoryOptions(inventories, otherExtra, otherLimit, access);
        copy.hostVariables = hostVariables;
        return copy;
    }

    /** Returns the host variables that are kept in memory instead of in an inventory file. */
    Map<String, List<InventoryVariable>> hostVariables() {
        return hostVariables;
    }

    /** Sets the inventories unless {@code -i} was given. */
    void useByDefault(List<String> defaults) {
        if (inventories.isEmpty()) {
            inventories = List.copyOf(defaults);
        }
    }

    AccessOptions access() {
        return access;
    }

    List<String> inventories() {
        return List.copyOf(inventories);
    }

    List<String> extra() {
        return List.copyOf(extra);
    }

    Optional<String> limit() {
        return Optional.ofNullable(limit);
    }
}
