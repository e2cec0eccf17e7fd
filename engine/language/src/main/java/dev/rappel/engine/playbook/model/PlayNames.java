package dev.rappel.engine.playbook.model;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The variables available to a play's templates and expressions.
 *
 * <p>Their sources, in increasing order of precedence, are the play's {@code defaults}, the inventory, the play's
 * {@code vars}, the {@code vars} of {@code import_playbook}, {@code vars_files}, the task's {@code vars}, values
 * registered or set by tasks, the {@code vars} of {@code include_tasks}, and {@code -e}.
 */
public final class PlayNames {
    private final NameScope scope;
    private final Optional<Inventory> inventory;
    private final VariableLayers.Layer defaults;
    private final List<VariableLayers.Layer> play;
    private final VariableLayers.Layer extra;
    private final TemplatedVariables definitions;
    private final Optional<Value> groups;
    private final Optional<TaskScope> foreignScope;
    private final Map<String, VariableLayers> ofHosts = new ConcurrentHashMap<>();

    public PlayNames(
            NameScope scope,
            Optional<Inventory> inventory,
            VariableLayers.Layer defaults,
            List<VariableLayers.Layer> play,
            VariableLayers.Layer extra,
            TemplatedVariables definitions) {
        this(scope, inventory, defaults, play, extra, definitions, Optional.empty());
    }

    private PlayNames(
            NameScope scope,
            Optional<Inventory> inventory,
            VariableLayers.Layer defaults,
            List<VariableLayers.Layer> play,
            VariableLayers.Layer extra,
            TemplatedVariables definitions,
            Optional<TaskScope> foreignScope) {
        this.foreignScope = foreignScope;
        this.scope = scope;
        this.inventory = inventory;
        this.defaults = defaults;
        this.play = List.copyOf(play);
        this.extra = extra;
        this.definitions = definitions;
        this.groups = inventory.map(Inventory::groupsValue);
    }

    /**
     * Creates the variables of a play whose tasks have their own {@link TaskScope}. Templates are not rendered.
     *
     * @param playScope evaluates the variables outside any task
     */
    public static PlayNames untyped(
            Optional<Inventory> inventory, VariableLayers.Layer play, VariableLayers.Layer extra, TaskScope playScope) {
        return new PlayNames(
                NameScope.empty(),
                inventory,
                VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.DEFAULTS, ""), List.of()),
                List.of(play),
                extra,
                new TemplatedVariables(NameScope.empty(), Map.of(), Set.of()),
                Optional.of(playScope));
    }

    /** Returns the names and types of all variables that the play's tasks may use. */
    public NameScope scope() {
        return scope;
    }

    /** Returns a copy whose scope also includes the variables of a host outside the play. */
    public PlayNames with(Host other) {
        ScopeBuilder builder = new ScopeBuilder(secrets());
        builder.inventory(vars(other));
        NameScope wider = scope.with(builder.scope());
        return new PlayNames(wider, inventory, defaults, play, extra, definitions.in(wider), foreignScope);
    }

    public Optional<Inventory> inventory() {
        return inventory;
    }

    /** Returns the scope outside any task, in the play's language. */
    public TaskScope playScope() {
        return foreignScope.orElseGet(() -> scopeWith(List.of()));
    }

    /** Returns the definition of a variable that takes effect on a host outside any task. */
    public Optional<InventoryVariable> definition(String name, Host host) {
        return vars(host).with(extra).find(name).map(VariableLayers.Definition::variable);
    }

    /** Looks up an inventory host by name. */
    public Optional<Host> host(String name) {
        return inventory.flatMap(i -> i.host(name));
    }

    /**
     * Returns the addresses, by host name, of the hosts that match the pattern. The address is {@code ansible_host}
     * if set, and otherwise the host name. An invalid pattern matches no hosts.
     */
    public SequencedMap<String, String> addresses(String pattern, SourceSpan span) {
        DiagnosticCollector ignored = new DiagnosticCollector();
        List<Host> selected = HostPattern.parse(pattern, TextPositions.whole(span), ignored)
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

    /**
     * Returns a host's variables, layered by precedence. Task variables and {@code -e} variables are not included.
     */
    public VariableLayers vars(Host host) {
        return ofHosts.computeIfAbsent(host.name(), _ -> layers(host));
    }

    private VariableLayers layers(Host host) {
        VariableLayers vars = inventory
                .map(i -> i.vars(host).map(layer -> DefaultTypes.convert(layer, defaults)))
                .orElse(VariableLayers.empty())
                .over(defaults);
        for (VariableLayers.Layer layer : play) {
            vars = vars.with(layer);
        }
        return vars;
    }

    /** Returns the host-independent variables, which are those defined by the play or by {@code -e}. */
    public VariableLayers common() {
        VariableLayers vars = VariableLayers.empty();
        for (VariableLayers.Layer layer : play) {
            vars = vars.with(layer);
        }
        return vars.with(extra);
    }

    /**
     * Returns the variable bindings for one task on one host.
     *
     * @param task the task's own variables, in increasing order of precedence
     * @param seen the run-time values (facts, results of earlier tasks, and {@code item}); must resolve all other
     *     names to {@link NameBindings.Absent}
     */
    public NameBindings bindings(Host host, List<VariableLayers.Layer> task, NameBindings seen) {
        return bindings(host, task, seen, SecretSink.NONE);
    }

    /**
     * Returns the scope of a native task.
     *
     * @param task the task's own variables, in increasing order of precedence
     */
    public TaskScope scopeWith(List<VariableLayers.Layer> task) {
        return new TaskScope() {
            @Override
            public NameBindings bindings(Host host, NameBindings learned, SecretSink mask) {
                return PlayNames.this.bindings(host, task, learned, mask);
            }

            @Override
            public List<String> undecryptedFilesAbove(Host host, NameBindings learned, String variable) {
                return vars(host, task).with(extra).undecryptedFilesAbove(variable);
            }

            @Override
            public List<String> templatesOf(String variable) {
                return Stream.of(List.of(defaults), play, task)
                        .flatMap(List::stream)
                        .flatMap(layer -> Stream.ofNullable(layer.variables().get(variable)))
                        .flatMap(definition -> definition.templates().stream())
                        .toList();
            }

            @Override
            public Collection<String> files() {
                return task.stream()
                        .flatMap(layer -> layer.variables().values().stream())
                        .map(variable -> variable.span().source().name())
                        .toList();
            }
        };
    }

    /** The variables listed in the play's {@code secrets}, wherever they are defined. */
    public Set<String> secrets() {
        return definitions.secrets();
    }

    /**
     * Returns the variable bindings for one task on one host, and reports secret values for masking.
     *
     * @param mask receives each secret value as it is resolved
     */
    public NameBindings bindings(Host host, List<VariableLayers.Layer> task, NameBindings seen, SecretSink mask) {
        return new HostBindings(vars(host, task), extra, groups, seen, definitions, mask);
    }

    private VariableLayers vars(Host host, List<VariableLayers.Layer> task) {
        VariableLayers vars = vars(host);
        for (VariableLayers.Layer layer : task) {
            vars = vars.with(layer);
        }
        return vars;
    }
}
