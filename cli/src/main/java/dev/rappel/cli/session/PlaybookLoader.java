package dev.rappel.cli.session;

import dev.rappel.engine.expr.ExpressionErrorCode;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.cluster.Fleet;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.inventory.connection.ConnectionSettingsCheck;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.playbook.read.ExtraVariables;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.template.TemplateErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import tools.jackson.databind.node.StringNode;

/** Reads and checks the configuration, inventories and playbooks of one command. */
final class PlaybookLoader {
    private final List<Path> files;
    private final Optional<SourceText> inMemory;
    private final PlaybookOptions options;
    private final AnsibleSettings ansible;
    private final Set<Path> parsed = new HashSet<>();
    private final DiagnosticCollector configProblems = new DiagnosticCollector();

    /** Reads Ansible's configuration, which completes the options. */
    PlaybookLoader(
            List<Path> files, Optional<SourceText> inMemory, PlaybookOptions options, boolean become, int verbosity) {
        this.files = files;
        this.inMemory = inMemory;
        this.options = options;
        options.ansible().configure(options.hosts(), configProblems);
        AnsibleConfig config = options.ansible().config();
        this.ansible = new AnsibleSettings(
                options.ansible().isEnabled() || options.task().isPresent(),
                config.rolesPath(),
                config.collectionsPath(),
                become || config.isTrue(AnsibleSetting.BECOME),
                verbosity,
                config,
                options.hosts().access().inputs().ansibleCore(config));
    }

    LoadedPlaybooks load() throws Failure, InterruptedException {
        InputOptions inputs = options.hosts().access().inputs();
        Duration scriptTimeout = inputs.scriptTimeout();
        return inputs.vault().whileUnlocked(() -> read(scriptTimeout, false));
    }

    /** Like {@link #load}, but plays on the implicit localhost get an empty inventory if none was given. */
    LoadedPlaybooks loadForConnecting() throws Failure, InterruptedException {
        InputOptions inputs = options.hosts().access().inputs();
        Duration scriptTimeout = inputs.scriptTimeout();
        return inputs.vault().whileUnlocked(() -> {
            LoadedPlaybooks loaded = read(scriptTimeout, true);
            return loaded.hasHosts() || !options.hosts().inventories().isEmpty() ? loaded : read(scriptTimeout, false);
        });
    }

    Optional<Inventory> loadInventory(DiagnosticCollector problems) throws Failure, InterruptedException {
        problems.addAll(configProblems);
        InventoryOptions hosts = options.hosts();
        Duration scriptTimeout = hosts.access().inputs().scriptTimeout();
        return hosts.inventories().isEmpty()
                ? Optional.empty()
                : hosts.access()
                        .inputs()
                        .vault()
                        .whileUnlocked(() -> inventory(hosts.inventories(), hosts, scriptTimeout, problems));
    }

    /** Returns the part of the inventory that the playbooks see. */
    private Optional<Inventory> selected(Optional<Inventory> whole) throws Failure {
        Optional<ClusterSelection> cluster = options.cluster();
        return whole.isEmpty() || cluster.isEmpty()
                ? whole
                : Optional.of(Fleet.of(whole.get(), cluster.get().each())
                        .inventory(cluster.get().name()));
    }

    private LoadedPlaybooks read(Duration scriptTimeout, boolean allowEmptyInventory) throws Failure {
        return SourceTextReader.reportingTo(parsed::add, () -> parse(scriptTimeout, allowEmptyInventory));
    }

    private LoadedPlaybooks parse(Duration scriptTimeout, boolean allowEmptyInventory) throws Failure {
        DiagnosticCollector problems = new DiagnosticCollector();
        configProblems.sorted().forEach(problems::add);
        SequencedMap<Path, DocumentKind> kinds = new LinkedHashMap<>();
        files.forEach(f -> kinds.put(f, DocumentKind.of(f)));
        List<String> sources = new ArrayList<>(options.hosts().inventories());
        kinds.forEach((file, kind) -> {
            if (kind == DocumentKind.INVENTORY) {
                sources.add(file.toString());
            }
        });
        Optional<Inventory> inventory = options.inventory().isPresent() || (sources.isEmpty() && !allowEmptyInventory)
                ? options.inventory()
                : selected(inventory(sources, options.hosts(), scriptTimeout, problems));
        PlaybookContext request = new PlaybookContext(
                InstalledModules.get(),
                inventory,
                options.hosts().limit().flatMap(l -> HostLimit.parse(l, problems)),
                ExtraVariables.parseAll(options.hosts().extra(), problems),
                options.selection(),
                ansible);
        LoadedPlaybooks loaded = readPlaybooks(request, kinds, problems);
        if (sources.isEmpty()) {
            warnIfInventoryMissing(problems);
        }
        return loaded;
    }

    /** The inventory is not read again, since a script or a pipe may answer only once. */
    private LoadedPlaybooks reread(PlaybookContext request, SequencedMap<Path, DocumentKind> kinds)
            throws Failure, InterruptedException {
        return options.hosts()
                .access()
                .inputs()
                .vault()
                .whileUnlocked(() -> readPlaybooks(request, kinds, new DiagnosticCollector()));
    }

    private LoadedPlaybooks readPlaybooks(
            PlaybookContext request, SequencedMap<Path, DocumentKind> kinds, DiagnosticCollector problems) {
        Optional<Inventory> inventory = request.inventory();
        List<Playbook> playbooks = new ArrayList<>();
        PlaybookReader reader =
                new PlaybookReader(request, () -> options.ansibleRemedy(files, ansible.become()), problems);
        kinds.forEach((file, kind) -> {
            switch (kind) {
                case PLAYBOOK -> reader.read(file).ifPresent(playbooks::add);
                case ROLE -> playbooks.add(readRole(file, request, problems));
                case VARIABLES -> VariableFile.read(file, problems);
                case TASKS -> problems.add(taskFileError(file));
                case INVENTORY -> {}
            }
        });
        inMemory.ifPresent(source -> playbooks.add(reader.read(source, LocalPaths.of(source.name()))));
        inventory.ifPresent(i -> checkConnections(i, playbooks, request.extra(), problems));
        if (playbooks.isEmpty()) {
            inventory.ifPresent(reader::checkGuards);
        }
        MissingPlaybookInputs.rewrite(problems, ShippedFiles.installed(), request.extra());
        return new LoadedPlaybooks(
                request, options.ansible().config(), kinds, playbooks, problems, parsed, other -> reread(other, kinds));
    }

    /** Reads a role as the only role of a play on all hosts. The roles next to it can be its dependencies. */
    private static Playbook readRole(Path directory, PlaybookContext request, DiagnosticCollector problems) {
        Path role = directory.toAbsolutePath().normalize();
        // A JSON string is also a YAML scalar.
        String play = "- hosts: all\n  roles:\n    - role: " + StringNode.valueOf(role.toString()) + "\n";
        return new PlaybookReader(request.with(request.ansible().enable()), problems)
                .read(new SourceText(directory.toString(), play), role.resolveSibling("role.yml"));
    }

    private Optional<Inventory> inventory(
            List<String> sources, InventoryOptions hosts, Duration scriptTimeout, DiagnosticCollector problems) {
        // Only -i runs scripts: a script passed in place of a playbook is a mistake.
        Inventory read = InventoryReader.read(
                        sources,
                        Set.copyOf(hosts.inventories()),
                        scriptTimeout,
                        options.ansible().config().list(AnsibleSetting.INVENTORY_IGNORE_EXTENSIONS),
                        problems)
                .withDefaults(hosts.access().variables())
                .withHostVars(hosts.hostVariables());
        // An empty, invalid inventory would only cause follow-on errors about patterns that match
        // nothing.
        return read.hosts().isEmpty() && problems.hasErrors() ? Optional.empty() : Optional.of(read);
    }

    /**
     * Checks the connection settings of all hosts. Hosts that a play targets are checked first, using the variables
     * of that play.
     */
    private void checkConnections(
            Inventory inventory,
            List<Playbook> playbooks,
            List<InventoryVariable> extra,
            DiagnosticCollector problems) {
        VariableLayers.Layer extraLayer = LoadedPlaybooks.layer(extra);
        ConnectionSettingsCheck check =
                new ConnectionSettingsCheck(options.ansible().isEnabled());
        Set<String> used = new HashSet<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                for (String name : play.hosts()) {
                    used.add(name);
                    inventory
                            .host(name)
                            .ifPresent(h -> check.used(h, play.names().vars(h).with(extraLayer)));
                }
            }
        }
        inventory.hosts().stream()
                .filter(h -> !used.contains(h.name()))
                .forEach(h -> check.unused(h, inventory.vars(h)));
        check.report(problems);
    }

    /** Warns that unknown variables may be defined in an inventory that was not passed. */
    private static void warnIfInventoryMissing(DiagnosticCollector problems) {
        boolean unknown = problems.sorted().stream()
                .map(Diagnostic::code)
                .anyMatch(c -> c == ExpressionErrorCode.UNKNOWN_NAME || c == TemplateErrorCode.UNKNOWN_NAME);
        if (unknown) {
            problems.add(Diagnostic.warning(
                            PlaybookErrorCode.NO_INVENTORY, "no inventory was given, so host variables are unknown")
                    .help("pass one with `-i INVENTORY`"));
        }
    }

    private static Diagnostic taskFileError(Path file) {
        return Diagnostic.error(
                        PlaybookErrorCode.UNKNOWN_KIND_OF_FILE, "`" + file + "` is a list of tasks, not a playbook")
                .note("its hosts and variables come from the playbook that includes it")
                .help("check that playbook");
    }
}
