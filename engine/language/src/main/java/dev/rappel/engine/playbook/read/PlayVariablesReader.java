package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.playbook.check.VariableNameRules;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.ScopeBuilder;
import dev.rappel.engine.playbook.model.TemplatedValueReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a play's own variables from its {@code defaults}, {@code vars} and {@code vars_files}, and from the enclosing
 * imports.
 */
final class PlayVariablesReader {
    private static final VariableOrigin DEFAULTS = new VariableOrigin(VariableOrigin.Kind.DEFAULTS, "");

    private final DiagnosticCollector problems;
    private final Set<String> secrets;
    private final IdentityHashMap<InventoryVariable, YamlNode> nodes = new IdentityHashMap<>();
    private final List<VariableLayers.Layer> layers = new ArrayList<>();
    private VariableLayers.Layer defaults = VariableLayers.Layer.of(DEFAULTS, List.of());
    private boolean lacksFile;

    /**
     * @param secrets the variables listed in the play's {@code secrets}
     */
    PlayVariablesReader(Set<String> secrets, DiagnosticCollector problems) {
        this.secrets = secrets;
        this.problems = problems;
    }

    List<VariableLayers.Layer> layers() {
        return layers;
    }

    /** Whether a variables file could not be read, so that some definitions are missing. */
    boolean lacksFile() {
        return lacksFile;
    }

    /** The YAML node of each variable's value, keyed by identity. */
    Map<InventoryVariable, YamlNode> nodes() {
        return nodes;
    }

    /** Returns the entries of a variables mapping, reporting any other kind of node. */
    static List<YamlNode.Entry> entries(YamlNode node, DiagnosticCollector problems) {
        if (node instanceof YamlNode.Mapping mapping) {
            return mapping.entries();
        }
        if (!YamlNodes.isNull(node)) {
            problems.add(
                    DiagnosticPhrases.wrongKind(PlaybookErrorCode.NOT_VARIABLES, "variables must be a mapping", node)
                            .help("write one `name: value` per line"));
        }
        // Still declare the variables, to avoid follow-up errors where they are used.
        return node instanceof YamlNode.Sequence list
                ? list.items().stream()
                        .filter(YamlNode.Mapping.class::isInstance)
                        .flatMap(item -> ((YamlNode.Mapping) item).entries().stream())
                        .toList()
                : List.of();
    }

    void inline(YamlNode node, VariableOrigin origin) {
        layers.add(layer(node, origin));
    }

    void defaults(YamlNode node) {
        defaults = layer(node, DEFAULTS);
    }

    /** The values used for variables that are not defined anywhere else. */
    VariableLayers.Layer defaults() {
        return defaults;
    }

    private VariableLayers.Layer layer(YamlNode node, VariableOrigin origin) {
        List<InventoryVariable> variables = new ArrayList<>();
        for (YamlNode.Entry entry : entries(node, problems)) {
            if (!VariableNameRules.check(entry.key(), "this variable", problems)) {
                continue;
            }
            InventoryVariable variable = guarded(
                    entry.key().text(),
                    UntypedDecoder.fromNode(entry.value()),
                    entry.key().span());
            if (variable.value() instanceof Value.Secret) {
                entry.value()
                        .span()
                        .source()
                        .hide(entry.value().span().start(), entry.value().span().end());
            }
            ConnectionVariables.checkSpelling(variable, problems);
            nodes.put(variable, entry.value());
            variables.add(variable);
        }
        return VariableLayers.Layer.of(origin, variables);
    }

    /**
     * Reads a variables file.
     *
     * @param extra the {@code -e} variables, which the file's path may reference in addition to the play's variables
     */
    void file(YamlNode node, Path directory, VariableLayers.Layer extra) {
        if (!(node instanceof YamlNode.Scalar path) || YamlNodes.isNull(node)) {
            problems.add(DiagnosticPhrases.wrongKind(
                            PlaybookErrorCode.NOT_VARIABLES, "`vars_files` must be a list of paths", node)
                    .help("write one `- FILE.yml` per line"));
            return;
        }
        Optional<String> name = path(path, extra);
        if (name.isEmpty()) {
            lacksFile = true;
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.NEEDS_TEMPLATE_FREE_TEXT,
                            "this `{{…}}` cannot be resolved here",
                            path.span())
                    .note("a `vars_files` path can only use the play's `vars` and `-e`")
                    .help("put per-host values in `group_vars/` or `host_vars/`, and pass per-run values"
                            + " with `-e @FILE`"));
            return;
        }
        Optional<Path> file = PlaybookFileLoader.find(name.get(), directory, path.span(), problems);
        lacksFile |= file.isEmpty();
        file.ifPresent(f -> {
            DiagnosticCollector found = new DiagnosticCollector();
            List<InventoryVariable> read = VariableFile.read(f, found);
            lacksFile |= read.isEmpty() && found.hasErrors();
            problems.addAll(found);
            List<InventoryVariable> variables = read.stream()
                    .map(v -> guarded(v.name(), v.value(), v.span()))
                    .toList();
            variables.stream().filter(v -> secrets.contains(v.name())).forEach(v -> ScopeBuilder.hideValue(v.span()));
            layers.add(VariableLayers.Layer.of(
                    new VariableOrigin(VariableOrigin.Kind.PLAY_FILE, f.toString()), variables));
        });
    }

    private Optional<String> path(YamlNode.Scalar written, VariableLayers.Layer extra) {
        if (!TemplatedValueReader.holdsTemplate(written)) {
            return Optional.of(written.text());
        }
        List<VariableLayers.Layer> known = new ArrayList<>(layers);
        known.add(extra);
        return new HostIndependentValues(known).fill(written, new DiagnosticCollector());
    }

    private InventoryVariable guarded(String name, Value value, SourceSpan span) {
        boolean secret = secrets.contains(name) && !(value instanceof Value.Secret);
        return new InventoryVariable(name, secret ? new Value.Secret(value) : value, span);
    }
}
