package dev.rappel.engine.inventory.connection;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.config.IgnoredAnsibleConfig;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Validates the connection variables of many hosts without connecting. An invalid variable that
 * many hosts inherit from a group is reported once.
 *
 * <p>Templated values are skipped, since they are only resolved when a play runs.
 */
public final class ConnectionSettingsCheck {
    /** Identifies a problem independently of the hosts it affects. */
    private record ProblemKey(DiagnosticCode code, Optional<SourceSpan> span) {}

    private final Optional<IgnoredAnsibleConfig> config;
    private final Map<ProblemKey, Diagnostic> first = new LinkedHashMap<>();
    private final Map<ProblemKey, SequencedSet<String>> hosts = new LinkedHashMap<>();

    /** @param readsAnsibleConfig whether {@code ansible.cfg} applies to this command */
    public ConnectionSettingsCheck(boolean readsAnsibleConfig) {
        this.config = readsAnsibleConfig ? Optional.empty() : Optional.of(IgnoredAnsibleConfig.in(LocalPaths.of("")));
    }

    /**
     * @param directory the directory in which Ansible would look for {@code ansible.cfg}
     */
    public ConnectionSettingsCheck(Path directory) {
        this.config = Optional.of(IgnoredAnsibleConfig.in(directory));
    }

    /** Checks a host that a play targets, which must use a supported connection type. */
    public void used(Host host, VariableLayers vars) {
        DiagnosticCollector found = read(host, vars);
        config.ifPresent(ignored -> ignored.check(vars, found));
        found.sorted().forEach(d -> add(host, d));
    }

    /** Checks a host that no play targets. Unsupported connection types are allowed. */
    public void unused(Host host, VariableLayers vars) {
        read(host, vars).sorted().stream()
                .filter(d -> d.code() != InventoryErrorCode.CONNECTION_REFUSED)
                .forEach(d -> add(host, d));
    }

    /** Adds the collected diagnostics to {@code problems}. */
    public void report(DiagnosticCollector problems) {
        first.forEach((problem, diagnostic) -> {
            int omitted = hosts.getOrDefault(problem, new LinkedHashSet<>()).size() - 1;
            problems.add(
                    omitted < 1
                            ? diagnostic
                            : diagnostic.note(
                                    "also affects " + omitted + (omitted == 1 ? " more host" : " more hosts")));
        });
    }

    private static DiagnosticCollector read(Host host, VariableLayers vars) {
        DiagnosticCollector found = new DiagnosticCollector();
        ConnectionSettings.of(host, vars, ConnectionSettingsCheck::withoutTemplates, found);
        return found;
    }

    private static Value withoutTemplates(Value value) {
        Value bare = value instanceof Value.Secret secret ? secret.reveal() : value;
        return bare instanceof Value.Text(String text) && JinjaRenderer.isTemplate(text) ? new Value.Nothing() : value;
    }

    private void add(Host host, Diagnostic diagnostic) {
        ProblemKey problem = new ProblemKey(diagnostic.code(), diagnostic.span());
        first.putIfAbsent(problem, diagnostic);
        hosts.computeIfAbsent(problem, m -> new LinkedHashSet<>()).add(host.name());
    }
}
