package dev.rappel.cli.session;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.module.QueriesExcludedHosts;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** The connection settings of each host, resolved from its variables in its play. */
final class ConnectionSettingsByHost {
    private final SequencedMap<String, ConnectionSettings> used = new LinkedHashMap<>();
    private final SequencedMap<String, ConnectionSettings> onDemand = new LinkedHashMap<>();

    private final Map<String, SshTarget.Local> local = new HashMap<>();

    private final IdentityHashMap<Play, Set<String>> hostsOf = new IdentityHashMap<>();
    private final LoadedPlaybooks loaded;
    private final Inventory inventory;
    private final KnownSecrets secrets;

    private ConnectionSettingsByHost(LoadedPlaybooks loaded, Inventory inventory, KnownSecrets secrets) {
        this.loaded = loaded;
        this.inventory = inventory;
        this.secrets = secrets;
    }

    /**
     * Resolves the connection settings of the hosts that the playbooks use.
     *
     * @param problems receives errors in the settings of hosts that a play targets
     */
    static ConnectionSettingsByHost of(
            LoadedPlaybooks loaded, Inventory inventory, KnownSecrets secrets, DiagnosticCollector problems)
            throws Failure {
        ConnectionSettingsByHost settings = new ConnectionSettingsByHost(loaded, inventory, secrets);
        for (Play play : loaded.plays()) {
            // Extra variables are saved with the plan even if the play has no hosts, so mask
            // them now.
            loaded.extra().variables().values().stream()
                    .filter(v -> play.names().secrets().contains(v.name()))
                    .forEach(v -> SecretTexts.maskAll(v.value(), secrets::add));
            for (String name : play.hosts()) {
                Optional<Host> host = inventory.host(name);
                if (host.isPresent()) {
                    settings.use(name, settings.inPlay(host.get(), play, problems));
                }
            }
        }
        settings.addDelegates(problems);
        loaded.plays().forEach(settings::addExcluded);
        settings.all().forEach((name, connection) -> {
            if (connection.local()) {
                settings.local.put(name, LocalConnections.settings(name, loaded.plays(), inventory, problems));
            }
        });
        return settings;
    }

    /** Adds the hosts that a play excludes, if one of its tasks queries them. */
    private void addExcluded(Play play) {
        if (play.tasks().stream()
                .anyMatch(task -> QueriesExcludedHosts.class.isAssignableFrom(
                        task.module().schema().record()))) {
            play.excludedHosts().keySet().stream()
                    .filter(name -> !used.containsKey(name) && !onDemand.containsKey(name))
                    .flatMap(name -> inventory.host(name).stream())
                    .forEach(host -> addOnDemand(host, play));
        }
    }

    /** Adds hosts that no play targets but that tasks are delegated to. */
    private void addDelegates(DiagnosticCollector problems) {
        DelegatedHosts delegates = DelegatedHosts.of(loaded.playbooks(), inventory, problems);
        delegates
                .hosts()
                .forEach((name, play) -> inventory
                        .host(name)
                        .filter(host -> !used.containsKey(host.name()))
                        .ifPresent(host -> used.put(name, inPlay(host, play, problems))));
        List<Host> candidates = new ArrayList<>(inventory.hosts());
        if (delegates.open().isPresent()) {
            candidates.addAll(inventory.sharedHosts());
            Inventory.LOCALHOST_NAMES.stream()
                    .filter(name -> !inventory.lists(name))
                    .flatMap(name -> inventory.host(name).stream())
                    .forEach(candidates::add);
        }
        for (Host host : candidates) {
            if (!used.containsKey(host.name())) {
                registerSecrets(inventory.vars(host), secrets);
                delegates.open().ifPresent(play -> addOnDemand(host, play));
            }
        }
    }

    /** Adds a host that a task may connect to at run time, unless the host's connection settings are invalid. */
    private void addOnDemand(Host host, Play play) {
        ifValid(host, play).ifPresent(connection -> onDemand.put(host.name(), connection));
    }

    private Optional<ConnectionSettings> ifValid(Host host, Play play) {
        DiagnosticCollector own = new DiagnosticCollector();
        ConnectionSettings connection = inPlay(host, play, own);
        // Partially resolved settings could point at the wrong machine.
        return own.hasErrors() ? Optional.empty() : Optional.of(connection);
    }

    private void use(String name, ConnectionSettings connection) throws Failure {
        ConnectionSettings before = used.putIfAbsent(name, connection);
        if (before != null && !before.equals(connection)) {
            throw Failure.of(Failure.Kind.INVALID, "host " + name + " has different connection settings in two plays")
                    .why("a run uses one connection to each host")
                    .help("set the connection variables in the inventory, or run the plays one" + " at a time");
        }
    }

    private ConnectionSettings inPlay(Host host, Play play, DiagnosticCollector problems) {
        boolean own =
                hostsOf.computeIfAbsent(play, _ -> Set.copyOf(play.hosts())).contains(host.name());
        PlayNames known = own ? play.names() : play.names().with(host);
        VariableLayers vars = known.vars(host).with(loaded.extra());
        registerSecrets(vars, secrets);
        NameBindings names = known.bindings(host, List.of(), _ -> new NameBindings.Absent(), secrets);
        known.secrets().forEach(names::find);
        List<InventoryVariable> rendered = new ArrayList<>();
        for (Map.Entry<String, VariableLayers.Definition> entry : vars.all().entrySet()) {
            InventoryVariable variable = entry.getValue().variable();
            if ((entry.getKey().startsWith("ansible_") || entry.getKey().equals(SshTransport.VARIABLE))
                    && isTemplate(variable.value())
                    && names.find(entry.getKey()) instanceof NameBindings.Known(Value value)) {
                rendered.add(new InventoryVariable(variable.name(), value, variable.span()));
            }
        }
        VariableLayers.Layer layer = LoadedPlaybooks.layer(rendered);
        registerSecrets(VariableLayers.empty().with(layer), secrets);
        return of(host, vars.with(layer).over(loaded.config().connectionDefaults()), problems);
    }

    private ConnectionSettings of(Host host, VariableLayers vars, DiagnosticCollector problems) {
        ConnectionSettings connection =
                ConnectionSettings.of(host, vars, new JinjaRenderer(inventory, host, vars), problems);
        Stream.of(connection.password(), connection.becomePassword())
                .flatMap(Optional::stream)
                .forEach(password -> SecretTexts.maskSecrets(password, secrets::add));
        return connection;
    }

    private static boolean isTemplate(Value value) {
        Value bare = value instanceof Value.Secret secret ? secret.reveal() : value;
        return bare instanceof Value.Text(String text) && text.contains("{{");
    }

    private static void registerSecrets(VariableLayers vars, KnownSecrets secrets) {
        for (VariableLayers.Layer layer : vars.layers()) {
            for (InventoryVariable variable : layer.variables().values()) {
                SecretTexts.maskSecrets(variable.value(), secrets::add);
                NamedSecrets.register(variable.name(), variable.value(), secrets);
            }
        }
    }

    /** Returns the settings of every host that the run may connect to, by name. */
    Map<String, ConnectionSettings> all() {
        Map<String, ConnectionSettings> all = new LinkedHashMap<>(used);
        all.putAll(onDemand);
        return all;
    }

    /** Returns the names of the hosts that plays target or that tasks are delegated to. */
    List<String> used() {
        return List.copyOf(used.keySet());
    }

    /** Returns each host's address and credentials. */
    List<SshTarget> targets(EnteredPasswords entered) {
        return all().entrySet().stream()
                .map(host -> target(host.getKey(), host.getValue(), entered))
                .toList();
    }

    /** Returns the address and credentials of a remote host that is not among the {@link #targets}. */
    synchronized Optional<SshTarget> otherTarget(String name, EnteredPasswords entered) {
        return inventory
                .host(name)
                .flatMap(host -> loaded.plays().stream()
                        .filter(play -> !play.hosts().isEmpty())
                        .findFirst()
                        .flatMap(play -> ifValid(host, play)))
                .filter(connection -> !connection.local())
                .map(connection -> target(name, connection, entered));
    }

    private SshTarget target(String name, ConnectionSettings c, EnteredPasswords entered) {
        return new SshTarget(
                name,
                c.address(),
                c.port(),
                c.user(),
                c.keyFile(),
                c.password().or(entered::login),
                c.becomePassword().or(entered::become),
                c.arguments(),
                c.timeout(),
                c.transport(),
                Optional.ofNullable(local.get(name)));
    }
}
