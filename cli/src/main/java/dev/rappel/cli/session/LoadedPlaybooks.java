package dev.rappel.cli.session;

import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.plan.check.OfflineTaskCheck;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.DocumentKind;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The result of reading and checking a command's input files.
 *
 * @param request the context in which the playbooks were read
 * @param config the settings from Ansible's configuration
 * @param kinds the detected type of each file
 * @param playbooks the playbooks that could be read
 * @param problems the diagnostics for all files
 * @param sources every file that has been parsed, even one that defines nothing
 */
public record LoadedPlaybooks(
        PlaybookContext request,
        AnsibleConfig config,
        SequencedMap<Path, DocumentKind> kinds,
        List<Playbook> playbooks,
        DiagnosticCollector problems,
        Set<Path> sources,
        Rereader rereader) {
    /** Reads the same playbooks in another context. */
    @FunctionalInterface
    public interface Rereader {
        LoadedPlaybooks read(PlaybookContext context) throws Failure, InterruptedException;
    }

    public LoadedPlaybooks {
        sources = Set.copyOf(sources);
        kinds = Collections.unmodifiableSequencedMap(kinds);
        playbooks = List.copyOf(playbooks);
    }

    /**
     * Reads playbooks and their dependencies. Inventories among the files are treated like {@code
     * -i}.
     */
    public static LoadedPlaybooks of(List<Path> files, PlaybookOptions options) throws Failure, InterruptedException {
        return new PlaybookLoader(files, Optional.empty(), options, false, 0).load();
    }

    /** Reads playbooks for a command that connects to their hosts. */
    static LoadedPlaybooks of(List<Path> files, PlaybookOptions options, boolean become, int verbosity)
            throws Failure, InterruptedException {
        Optional<SourceText> adHoc = options.task().isPresent()
                ? Optional.of(AdHocPlaybook.of(options.task().get()))
                : Optional.empty();
        return new PlaybookLoader(files, adHoc, options, become, verbosity).loadForConnecting();
    }

    /** Reads an in-memory playbook, as if it were in the working directory. */
    public static LoadedPlaybooks of(SourceText playbook, PlaybookOptions options)
            throws Failure, InterruptedException {
        return new PlaybookLoader(List.of(), Optional.of(playbook), options, false, 0).loadForConnecting();
    }

    /** Returns the playbooks as if the inventory set these variables, by host. A task's defaults are bound when it is read. */
    LoadedPlaybooks withHostVariables(Map<String, Map<String, String>> values) throws Failure, InterruptedException {
        if (values.isEmpty() || request.inventory().isEmpty() || problems.hasErrors()) {
            return this;
        }
        Map<String, List<InventoryVariable>> variables = new HashMap<>();
        values.forEach((host, own) -> variables.put(
                host,
                own.entrySet().stream()
                        .map(entry -> new InventoryVariable(
                                entry.getKey(),
                                new Value.Text(entry.getValue()),
                                new SourceText("found on " + host, entry.getKey()).all()))
                        .toList()));
        return rereader.read(request.with(request.inventory().get().withHostVars(variables)));
    }

    boolean hasHosts() {
        return !hosts().isEmpty();
    }

    /** Returns the hosts that the plays select. */
    public List<String> hosts() {
        return plays().stream()
                .flatMap(play -> play.hosts().stream())
                .distinct()
                .toList();
    }

    /** Registers the {@code -e} values that are secret because of their names. */
    void registerExtraSecrets(KnownSecrets secrets) {
        request.extra().forEach(extra -> NamedSecrets.register(extra.name(), extra.value(), secrets));
    }

    /** Returns the inventory, for a command that needs hosts. */
    public Inventory requireInventory() throws Failure {
        return request.inventory()
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "no inventory was given, so there are no hosts")
                        .help("pass one with -i INVENTORY"));
    }

    /** Reports the {@link #misplaced} files, unless there are other errors. */
    public void requirePlaybooks() {
        if (!problems.hasErrors()) {
            misplaced().forEach(problems::add);
        }
    }

    /** Registers the secrets that the files hold, as far as they can be found without a host. */
    void registerSecrets(KnownSecrets secrets) throws Failure {
        GuardSecrets.register(this, secrets);
        if (request.inventory().isPresent()) {
            Inventory inventory = request.inventory().get();
            ConnectionSettingsByHost connections =
                    ConnectionSettingsByHost.of(this, inventory, secrets, new DiagnosticCollector());
            if (!problems.hasErrors()) {
                var _ = OfflineTaskCheck.errors(
                        playbooks,
                        new CallResolver(request.modules(), connections.all(), false, secrets),
                        inventory,
                        secrets);
            }
        }
    }

    /**
     * Returns an error for each inventory, variable file or role passed where a playbook is required.
     * Such a file has no plays, so running it would appear to succeed.
     */
    private List<Diagnostic> misplaced() {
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

    static VariableLayers.Layer layer(List<InventoryVariable> extra) {
        return VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.EXTRA, ""), extra);
    }

    /** Returns the plays of all playbooks, in order. */
    public List<Play> plays() {
        return playbooks.stream().flatMap(playbook -> playbook.plays().stream()).toList();
    }
}
