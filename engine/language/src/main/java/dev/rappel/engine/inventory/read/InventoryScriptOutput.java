package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.InventoryYamlParser;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftGroup;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftHost;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Vault;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the {@code --list} output of dynamic inventory scripts and of {@code ansible-inventory}.
 * Each group has lists of hosts and children, and host variables are under {@code _meta.hostvars}.
 */
final class InventoryScriptOutput {
    private static final String META = "_meta";
    private static final String VAULT = "__ansible_vault";
    private static final Set<String> TAG_KEYS = Set.of(VAULT, "__ansible_unsafe");

    private final InventoryDraft draft;

    private InventoryScriptOutput(InventoryDraft draft) {
        this.draft = draft;
    }

    /**
     * Whether a file is inventory script output, which is recognized by {@code _meta.hostvars}. In a regular
     * inventory, {@code _meta} would be a group with invalid keys.
     */
    static boolean isIn(YamlNode.Mapping root) {
        return hostVariables(root).isPresent();
    }

    /**
     * Whether the file is script output without the optional {@code _meta}. Ansible would then
     * query the script for each host's variables.
     */
    static boolean isWithoutHostVariables(SourceText source, YamlNode.Mapping root) {
        return source.text().stripLeading().startsWith("{")
                && root.entry(META).isEmpty()
                && root.entries().stream()
                        .map(YamlNode.Entry::value)
                        .map(group -> mapping(group).flatMap(g -> g.entry("hosts")))
                        .flatMap(Optional::stream)
                        .anyMatch(hosts -> hosts.value() instanceof YamlNode.Sequence);
    }

    static void refuse(SourceSpan place, DiagnosticCollector problems) {
        problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_STRUCTURE,
                        "this is the output of an inventory script, but it lacks the host variables",
                        place)
                .note("without `_meta`, Ansible runs the script again for each host, with `--host NAME`")
                .help("save the complete inventory: `ansible-inventory -i SCRIPT --list > hosts.json`")
                .help("if the hosts have no variables, add `\"_meta\": {\"hostvars\": {}}`"));
    }

    private static Optional<YamlNode.Mapping> hostVariables(YamlNode.Mapping root) {
        return root.entry(META)
                .flatMap(e -> mapping(e.value()))
                .flatMap(meta -> meta.entry("hostvars"))
                .flatMap(e -> mapping(e.value()));
    }

    private static Optional<YamlNode.Mapping> mapping(YamlNode node) {
        return node instanceof YamlNode.Mapping mapping ? Optional.of(mapping) : Optional.empty();
    }

    static void read(YamlNode.Mapping root, InventoryDraft draft) {
        InventoryScriptOutput output = new InventoryScriptOutput(draft);
        root.entries().stream()
                .filter(entry -> !entry.key().text().equals(META))
                .forEach(output::group);
        hostVariables(root).ifPresent(hosts -> hosts.entries().forEach(output::host));
    }

    private void group(YamlNode.Entry entry) {
        DraftGroup group = draft.group(entry.key().text(), entry.key().span());
        if (!(entry.value() instanceof YamlNode.Mapping sections)) {
            // Older scripts print only a list of hosts.
            names(entry.value()).forEach(name -> host(group, name));
            return;
        }
        for (YamlNode.Entry section : sections.entries()) {
            switch (section.key().text()) {
                case "hosts" -> names(section.value()).forEach(name -> host(group, name));
                case "children" -> names(section.value()).forEach(name -> child(group, name));
                case "vars" ->
                    mapping(section.value())
                            .map(this::variables)
                            .orElse(List.of())
                            .forEach(variable -> draft.set(group, variable));
                default ->
                    draft.problems.add(Diagnostic.error(
                                    InventoryErrorCode.UNKNOWN_KEY,
                                    "unknown group key `" + section.key() + "`",
                                    section.key().span())
                            .help("valid keys are `hosts`, `vars` and `children`"));
            }
        }
    }

    private void host(DraftGroup group, YamlNode.Scalar name) {
        draft.hosts(name.text(), InventoryYamlParser.positions(name), group);
    }

    private void child(DraftGroup group, YamlNode.Scalar name) {
        draft.group(name.text(), name.span());
        draft.child(group, name.text(), name.span());
    }

    /** Sets a host's variables. As in Ansible, hosts that belong to no group are ignored. */
    private void host(YamlNode.Entry entry) {
        DraftHost host = draft.hosts.get(entry.key().text());
        if (host != null && entry.value() instanceof YamlNode.Mapping variables) {
            variables(variables).forEach(v -> draft.set(host, v));
        }
    }

    private List<InventoryVariable> variables(YamlNode.Mapping vars) {
        return VariableFile.variables(
                new YamlNode.Mapping(
                        vars.entries().stream()
                                .map(InventoryScriptOutput::unmarked)
                                .toList(),
                        vars.span()),
                draft.problems);
    }

    private static YamlNode.Entry unmarked(YamlNode.Entry entry) {
        return new YamlNode.Entry(entry.key(), unmarked(entry.value()));
    }

    /**
     * Unwraps the mappings that Ansible emits in place of YAML tags: {@code {"__ansible_unsafe":
     * TEXT}} for {@code !unsafe}, and {@code __ansible_vault} for {@code !vault}.
     */
    private static YamlNode unmarked(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar -> scalar;
            case YamlNode.Sequence(var items, var span) ->
                new YamlNode.Sequence(
                        items.stream().map(InventoryScriptOutput::unmarked).toList(), span);
            case YamlNode.Mapping(var entries, var span) -> {
                if (entries.size() == 1
                        && TAG_KEYS.contains(entries.getFirst().key().text())
                        && entries.getFirst().value() instanceof YamlNode.Scalar text) {
                    boolean secret = entries.getFirst().key().text().equals(VAULT);
                    String value =
                            secret ? Vault.current().decryptValue(text.text()).orElse(text.text()) : text.text();
                    yield new YamlNode.Scalar(value, text.style(), secret, true, span);
                }
                yield new YamlNode.Mapping(
                        entries.stream().map(InventoryScriptOutput::unmarked).toList(), span);
            }
        };
    }

    private List<YamlNode.Scalar> names(YamlNode node) {
        if (node instanceof YamlNode.Sequence list
                && list.items().stream().allMatch(YamlNode.Scalar.class::isInstance)) {
            return list.items().stream().map(YamlNode.Scalar.class::cast).toList();
        }
        draft.problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_STRUCTURE,
                        "expected a list of names",
                        node.span().firstLine())
                .note("in a file with `_meta`, `hosts` and `children` must be lists"));
        return List.of();
    }
}
