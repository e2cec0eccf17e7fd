package dev.rappel.cli.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select hosts and set variables, shared by all commands that use an inventory. */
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
