package dev.rappel.engine.playbook;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostPattern;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The names that the texts and expressions of a play may use, with their values.
 *
 * <p>From the weakest to the strongest: the play's {@code defaults}, the inventory's variables, the
 * play's {@code vars}, those of {@code import_playbook}, {@code vars_files}, a task's own, what
 * tasks registered or set, those beside {@code include_tasks}, and {@code -e}.
 */
public final class PlayNames {
    private final NameScope scope;
    private final Optional<Inventory> inventory;
    private final VariableLayers.Layer defaults;
    private final List<VariableLayers.Layer> play;
    private final VariableLayers.Layer extra;
    private final TemplatedVariables definitions;
    private final Optional<Value> groups;
    private final Map<String, VariableLayers> ofHosts = new ConcurrentHashMap<>();

    PlayNames(
            NameScope scope,
            Optional<Inventory> inventory,
            VariableLayers.Layer defaults,
            List<VariableLayers.Layer> play,
            VariableLayers.Layer extra,
            TemplatedVariables definitions) {
        this.scope = scope;
        this.inventory = inventory;
        this.defaults = defaults;
        this.play = List.copyOf(play);
        this.extra = extra;
        this.definitions = definitions;
        this.groups = inventory.map(Inventory::groupsValue);
    }

    /** Every name that any task of the play may use, with its type. */
    public NameScope scope() {
        return scope;
    }

    /** The same for a host that the play does not work on, whose own variables have names too. */
    public PlayNames with(Host other) {
        ScopeBuilder builder = new ScopeBuilder(secrets());
        builder.inventory(vars(other));
        NameScope wider = scope.with(builder.scope());
        return new PlayNames(wider, inventory, defaults, play, extra, definitions.in(wider));
    }

    /** A host of the inventory, by its name. */
    public Optional<Host> host(String name) {
        return inventory.flatMap(i -> i.host(name));
    }

    /** The {@code ansible_host}, or else the name, of each host that a valid pattern selects. */
    SequencedMap<String, String> addresses(String pattern, SourceSpan span) {
        DiagnosticCollector ignored = new DiagnosticCollector();
        List<Host> selected =
                HostPattern.parse(pattern, TextPositions.whole(span), ignored)
                        .flatMap(parsed -> inventory.map(all -> parsed.select(all, ignored)))
                        .orElse(List.of());
        SequencedMap<String, String> addresses = new LinkedHashMap<>();
        for (Host host : selected) {
            addresses.put(
                    host.name(),
                    bindings(host, List.of(), _ -> new NameBindings.Absent()).find("ansible_host")
                                    instanceof NameBindings.Known(Value.Scalar address)
                            ? address.written()
                            : host.name());
        }
        return addresses;
    }

    /** A host's variables in layers, without those of tasks and {@code -e}. */
    public VariableLayers vars(Host host) {
        return ofHosts.computeIfAbsent(host.name(), _ -> layers(host));
    }

    private VariableLayers layers(Host host) {
        VariableLayers vars =
                inventory.map(i -> i.vars(host)).orElse(VariableLayers.empty()).over(defaults);
        for (VariableLayers.Layer layer : play) {
            vars = vars.with(layer);
        }
        return vars;
    }

    /** The variables of the play and of {@code -e} alone, which are the same on every host. */
    VariableLayers common() {
        VariableLayers vars = VariableLayers.empty();
        for (VariableLayers.Layer layer : play) {
            vars = vars.with(layer);
        }
        return vars.with(extra);
    }

    /**
     * The values of the names on a host, for one task.
     *
     * @param task the task's own variables, the strongest last
     * @param seen what is known from earlier tasks and facts, and {@code item}; a name that it does
     *     not know is {@link NameBindings.Absent} there
     */
    public NameBindings bindings(Host host, List<VariableLayers.Layer> task, NameBindings seen) {
        return bindings(host, task, seen, _ -> {});
    }

    /** The names that the play calls secret, whoever gives them their values. */
    public Set<String> secrets() {
        return definitions.secrets();
    }

    /**
     * The same.
     *
     * @param mask is told each secret among the values that are asked for
     */
    public NameBindings bindings(
            Host host, List<VariableLayers.Layer> task, NameBindings seen, Consumer<String> mask) {
        VariableLayers vars = vars(host);
        for (VariableLayers.Layer layer : task) {
            vars = vars.with(layer);
        }
        return new HostBindings(vars, extra, groups, seen, definitions, mask);
    }
}
