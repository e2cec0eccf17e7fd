package dev.rappel.ansible.vars;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The variable sources of one play. It is filled while the play is read, and is thread-safe afterwards. */
public final class PlayVariables {
    private final PlaybookVariables playbook;
    private final Optional<Inventory> inventory;
    private final Layer settings;
    private final Map<String, VariableLayers> ofHosts = new ConcurrentHashMap<>();
    private final Map<List<Object>, Optional<JoinedVariables>> joined = new ConcurrentHashMap<>();
    private final List<Layer> own = new ArrayList<>();
    private LayerGroup publicDefaults = LayerGroup.of(List.of());
    private LayerGroup publicVars = LayerGroup.of(List.of());
    private Layer magic = Layer.ofValues(Map.of());

    /** @param settings the magic variables that do not depend on the play */
    public PlayVariables(PlaybookVariables playbook, Optional<Inventory> inventory, Layer settings) {
        this.playbook = playbook;
        this.inventory = inventory;
        this.settings = settings;
    }

    public PlaybookVariables playbook() {
        return playbook;
    }

    public Optional<Inventory> inventory() {
        return inventory;
    }

    /** Adds {@code vars} or one of the {@code vars_files}, above those added before. */
    public void add(Layer layer) {
        own.add(layer);
    }

    /** Makes a role's variables visible to the whole play. */
    public void export(List<Layer> defaults, List<Layer> vars) {
        publicDefaults = publicDefaults.plus(defaults);
        publicVars = publicVars.plus(vars);
    }

    /** Sets the magic variables that describe the play, such as {@code ansible_play_hosts}. */
    public void describe(Layer variables) {
        magic = variables;
    }

    VariableLayers ofHost(Host host) {
        return ofHosts.computeIfAbsent(
                host.name(), _ -> inventory.map(all -> all.vars(host)).orElseGet(VariableLayers::empty));
    }

    /** Returns empty if no task that has been read so far may give the host further variables. */
    Optional<JoinedVariables> joined(Host host) {
        int count = playbook.groups().count();
        return count == 0
                ? Optional.empty()
                : joined.computeIfAbsent(
                        List.of(host.name(), count),
                        _ -> inventory.flatMap(all -> JoinedVariables.of(host, all, playbook.groups())));
    }

    Layer settings() {
        return settings;
    }

    Layer magic() {
        return magic;
    }

    List<Layer> own() {
        return own;
    }

    Layer publicDefaults() {
        return publicDefaults;
    }

    Layer publicVars() {
        return publicVars;
    }
}
