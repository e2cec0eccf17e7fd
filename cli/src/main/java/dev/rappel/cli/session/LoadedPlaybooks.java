package dev.rappel.cli.session;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.rappel.engine.expr.ExpressionErrorCode;
import dev.rappel.engine.inventory.ConnectionSettingsCheck;
import dev.rappel.engine.inventory.HostLimit;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryReader;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.module.Modules;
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
import dev.rappel.engine.text.SourceText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/**
 * The result of reading and checking a command's input files.
 *
 * @param request the context in which the playbooks were read
 * @param kinds the detected type of each file
 * @param playbooks the playbooks that could be read
 * @param problems the diagnostics for all files
 */
public record LoadedPlaybooks(
        PlaybookContext request,
        SequencedMap<Path, DocumentKind> kinds,
        List<Playbook> playbooks,
        DiagnosticCollector problems) {
    public LoadedPlaybooks {
        kinds = Collections.unmodifiableSequencedMap(kinds);
        playbooks = List.copyOf(playbooks);
    }

    /**
     * Reads playbooks and their dependencies. Inventories among the files are treated like {@code
     * -i}.
     */
    public static LoadedPlaybooks of(List<Path> files, PlaybookOptions options) throws Failure, InterruptedException {
        return of(files, options, ansibleSettings(options, false, 0), Optional.empty(), false);
    }

    /** Reads playbooks for a command that has {@code --become} and {@code --verbose}. */
    static LoadedPlaybooks of(List<Path> files, PlaybookOptions options, boolean become, int verbosity)
            throws Failure, InterruptedException {
        return of(files, options, ansibleSettings(options, become, verbosity), Optional.empty(), true);
    }

    private static AnsibleSettings ansibleSettings(PlaybookOptions options, boolean become, int verbosity) {
        AnsibleSearchPaths paths = AnsibleSearchPaths.of(System.getenv());
        return new AnsibleSettings(options.ansible(), paths.roles(), paths.collections(), become, verbosity);
    }

    /**
     * Reads an in-memory playbook.
     *
     * @param path the nominal path of the playbook
     */
    public static LoadedPlaybooks of(SourceText playbook, Path path, PlaybookOptions options)
            throws Failure, InterruptedException {
        return of(
                List.of(),
                options,
                ansibleSettings(options, false, 0),
                Optional.of(reader -> reader.read(playbook, path)),
                true);
    }

    private static LoadedPlaybooks of(
            List<Path> files,
            PlaybookOptions options,
            AnsibleSettings ansible,
            Optional<Function<PlaybookReader, Playbook>> inMemory,
            boolean connects)
            throws Failure, InterruptedException {
        InputOptions inputs = options.hosts().access().inputs();
        Duration scriptTimeout = inputs.scriptTimeout();
        return inputs.vault().whileUnlocked(() -> {
            if (connects && options.hosts().inventories().isEmpty()) {
                LoadedPlaybooks local = read(files, options, ansible, scriptTimeout, inMemory, true);
                if (local.hasHosts()) {
                    return local;
                }
            }
            return read(files, options, ansible, scriptTimeout, inMemory, false);
        });
    }

    private boolean hasHosts() {
        return playbooks.stream()
                .flatMap(playbook -> playbook.plays().stream())
                .anyMatch(play -> !play.hosts().isEmpty());
    }

    private static LoadedPlaybooks read(
            List<Path> files,
            PlaybookOptions options,
            AnsibleSettings ansible,
            Duration scriptTimeout,
            Optional<Function<PlaybookReader, Playbook>> inMemory,
            boolean onlyLocalhost) {
        DiagnosticCollector problems = new DiagnosticCollector();
        SequencedMap<Path, DocumentKind> kinds = new LinkedHashMap<>();
        files.forEach(f -> kinds.put(f, DocumentKind.of(f)));
        List<String> sources = new ArrayList<>(options.hosts().inventories());
        kinds.forEach((file, kind) -> {
            if (kind == DocumentKind.INVENTORY) {
                sources.add(file.toString());
            }
        });
        Optional<Inventory> inventory = sources.isEmpty() && !onlyLocalhost
                ? Optional.empty()
                : inventory(sources, options.hosts(), scriptTimeout, problems);
        PlaybookContext request = new PlaybookContext(
                Modules.installed(),
                inventory,
                options.hosts().limit().flatMap(l -> HostLimit.parse(l, problems)),
                options.hosts().extra().stream()
                        .flatMap(e -> ExtraVariables.parse(e, problems).stream())
                        .toList(),
                options.selection(),
                ansible);
        List<Playbook> playbooks = new ArrayList<>();
        kinds.forEach((file, kind) -> {
            switch (kind) {
                case PLAYBOOK ->
                    new PlaybookReader(request, problems).read(file).ifPresent(playbooks::add);
                case ROLE -> playbooks.add(readRole(file, request, problems));
                case VARIABLES -> VariableFile.read(file, problems);
                case TASKS -> problems.add(taskFileError(file));
                case INVENTORY -> {}
            }
        });
        inMemory.ifPresent(m -> playbooks.add(m.apply(new PlaybookReader(request, problems))));
        inventory.ifPresent(i -> checkConnections(i, playbooks, request.extra(), problems));
        if (sources.isEmpty()) {
            warnIfInventoryMissing(problems);
        }
        return new LoadedPlaybooks(request, kinds, playbooks, problems);
    }

    /** Reads a role as the only role of a play on all hosts. The roles next to it can be its dependencies. */
    private static Playbook readRole(Path directory, PlaybookContext request, DiagnosticCollector problems) {
        Path role = directory.toAbsolutePath().normalize();
        // A JSON string is also a YAML scalar.
        String play = "- hosts: all\n  roles:\n    - role: " + TextNode.valueOf(role.toString()) + "\n";
        return new PlaybookReader(request.with(request.ansible().enable()), problems)
                .read(new SourceText(directory.toString(), play), role.resolveSibling("role.yml"));
    }

    /**
     * Returns an error for each inventory, variable file or role passed where a playbook is required.
     * Such a file has no plays, so running it would appear to succeed.
     */
    List<Diagnostic> misplaced() {
        return kinds.entrySet().stream()
                .filter(e -> e.getValue() != DocumentKind.PLAYBOOK && e.getValue() != DocumentKind.TASKS)
                .map(e -> misplaced(e.getKey(), e.getValue()))
                .toList();
    }

    private static Diagnostic misplaced(Path file, DocumentKind kind) {
        if (kind == DocumentKind.ROLE) {
            return Diagnostic.error(PlaybookErrorCode.UNKNOWN_KIND_OF_FILE, "`" + file + "` is a role, not a playbook")
                    .help("list it under `roles:` in a play");
        }
        boolean inventory = kind == DocumentKind.INVENTORY;
        return Diagnostic.error(
                        PlaybookErrorCode.UNKNOWN_KIND_OF_FILE,
                        "`" + file + (inventory ? "` is an inventory" : "` is a variable file") + ", not a playbook")
                .help("pass it with `" + (inventory ? "-i " : "-e @") + file + "`");
    }

    /** Returns the variable layer set by {@code -e}. */
    VariableLayers.Layer extra() {
        return layer(request.extra());
    }

    private static VariableLayers.Layer layer(List<InventoryVariable> extra) {
        return VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.EXTRA, ""), extra);
    }

    private static Optional<Inventory> inventory(
            List<String> sources, InventoryOptions options, Duration scriptTimeout, DiagnosticCollector problems) {
        // Only -i runs scripts: a script passed in place of a playbook is a mistake.
        Inventory read = InventoryReader.read(sources, Set.copyOf(options.inventories()), scriptTimeout, problems)
                .withDefaults(options.access().variables());
        // An empty, invalid inventory would only cause follow-on errors about patterns that match
        // nothing.
        return read.hosts().isEmpty() && problems.hasErrors() ? Optional.empty() : Optional.of(read);
    }

    /**
     * Checks the connection settings of all hosts. Hosts that a play targets are checked first, using the variables
     * of that play.
     */
    private static void checkConnections(
            Inventory inventory,
            List<Playbook> playbooks,
            List<InventoryVariable> extra,
            DiagnosticCollector problems) {
        VariableLayers.Layer extraLayer = layer(extra);
        ConnectionSettingsCheck check = new ConnectionSettingsCheck();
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
