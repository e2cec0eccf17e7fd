package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.InventoryYamlParser;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftGroup;
import dev.rappel.engine.inventory.read.InventoryDraft.DraftHost;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads Ansible's YAML inventory format and its JSON equivalent: a mapping from groups to {@code
 * hosts}, {@code vars} and {@code children}.
 */
final class YamlInventoryReader {
    private static final List<String> GROUP_KEYS = List.of("hosts", "vars", "children");

    private final InventoryDraft draft;
    private final DiagnosticCollector problems;

    private final boolean named;

    private YamlInventoryReader(InventoryDraft draft, boolean named) {
        this.named = named;
        this.draft = draft;
        this.problems = draft.problems;
    }

    /**
     * @param named whether the user passed the file itself; a directory may also contain unrelated
     *     files
     */
    static void read(SourceText source, InventoryDraft draft, boolean named) {
        if (InventoryYamlParser.isEmpty(source)) {
            return;
        }
        Optional<YamlNode> root = InventoryYamlParser.read(source, draft.problems);
        root.ifPresent(node -> new YamlInventoryReader(draft, named).root(source, node));
    }

    private void root(SourceText source, YamlNode node) {
        if (!named && isUnrelatedFile(node)) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.KIND_REFUSED,
                            "`" + source.name() + "` is not an inventory and is skipped",
                            node.span().firstLine())
                    .note("it has no `hosts`, `children` or `vars` key"));
            return;
        }
        if (!(node instanceof YamlNode.Mapping mapping)) {
            if (!(node instanceof YamlNode.Scalar scalar && InventoryYamlParser.isNothing(scalar))) {
                problems.add(Diagnostic.error(
                                InventoryErrorCode.BAD_STRUCTURE,
                                "a YAML inventory must be a mapping of groups",
                                node.span().firstLine())
                        .note("this is " + (node instanceof YamlNode.Sequence ? "a list" : "a string"))
                        .help("write `all:`, then `hosts:` under it, then one host per line"));
            }
            return;
        }
        Optional<YamlNode.Entry> plugin = mapping.entry("plugin");
        if (plugin.isPresent() && !(plugin.get().value() instanceof YamlNode.Mapping)) {
            String name = plugin.get().value() instanceof YamlNode.Scalar scalar ? scalar.text() : "of Ansible";
            problems.add(Diagnostic.error(
                            InventoryErrorCode.KIND_REFUSED,
                            "this is the configuration of the inventory plugin `" + name + "`",
                            plugin.get().key().span())
                    .note("Ansible inventory plugins are not supported")
                    .help("export the plugin's result: `ansible-inventory -i "
                            + (named ? source.name() : directoryOf(source))
                            + " --list --export --yaml > hosts.yml`"));
            return;
        }
        if (InventoryScriptOutput.isIn(mapping)) {
            InventoryScriptOutput.read(mapping, draft);
            return;
        }
        if (InventoryScriptOutput.isWithoutHostVariables(source, mapping)) {
            InventoryScriptOutput.refuse(node.span().firstLine(), problems);
            return;
        }
        mapping.entries().stream()
                .filter(entry -> !holdsAnchors(entry) || isWithoutHosts(entry.value()))
                .forEach(this::group);
    }

    /**
     * Returns the directory of a plugin configuration file, since plugins such as {@code constructed} depend on the
     * other files in that directory.
     */
    private static String directoryOf(SourceText source) {
        Path directory = Path.of(source.name()).getParent();
        return directory == null ? "." : directory.toString();
    }

    /**
     * Whether the file is unrelated YAML, such as the Kubernetes patches that Kubespray keeps in
     * inventory directories.
     */
    private static boolean isUnrelatedFile(YamlNode node) {
        return switch (node) {
            case YamlNode.Mapping mapping ->
                mapping.entry("plugin").isEmpty()
                        && mapping.entries().stream()
                                .noneMatch(e -> e.value() instanceof YamlNode.Mapping body
                                        && GROUP_KEYS.stream()
                                                .anyMatch(w -> body.entry(w).isPresent()))
                        && mapping.entries().stream()
                                .anyMatch(e -> e.value() instanceof YamlNode.Scalar scalar
                                        && !InventoryYamlParser.isNothing(scalar));
            case YamlNode.Sequence _ -> true;
            case YamlNode.Scalar _ -> false;
        };
    }

    /**
     * Whether an entry only holds YAML anchors: its name starts with {@code x-}, as in Compose
     * files, and it has no hosts or children.
     */
    private static boolean holdsAnchors(YamlNode.Entry entry) {
        return entry.key().text().startsWith("x-")
                && !(entry.value() instanceof YamlNode.Mapping body
                        && (body.entry("hosts").isPresent()
                                || body.entry("children").isPresent()));
    }

    /** Whether a group is empty or has only variables. Such a group's hosts may be defined in another file. */
    private static boolean isWithoutHosts(YamlNode group) {
        return isNothing(group)
                || (group instanceof YamlNode.Mapping body
                        && body.entries().stream().allMatch(e -> e.key().text().equals("vars")));
    }

    private Optional<DraftGroup> group(YamlNode.Entry entry) {
        YamlNode.Scalar key = entry.key();
        if (!InventoryYamlParser.isText(key, "a group", problems)) {
            return Optional.empty();
        }
        DraftGroup group = draft.group(key.text(), key.span());
        if (entry.value() instanceof YamlNode.Mapping sections) {
            sections.entries().stream()
                    .filter(section -> !holdsAnchors(section))
                    .forEach(section -> section(group, section));
        } else if (!isNothing(entry.value())) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.BAD_STRUCTURE,
                            "group `" + group.name + "` must be a mapping",
                            entry.value().span().firstLine())
                    .help("write `hosts:`, `vars:` or `children:` below `" + group.name + ":`"));
        }
        return Optional.of(group);
    }

    private void section(DraftGroup group, YamlNode.Entry section) {
        String sectionName = section.key().text();
        if (!GROUP_KEYS.contains(sectionName)) {
            Diagnostic unknown = Diagnostic.error(
                            InventoryErrorCode.UNKNOWN_KEY,
                            "unknown group key `" + sectionName + "`",
                            section.key().span())
                    .note("its content would be ignored");
            for (String close : draft.names.closest(sectionName, GROUP_KEYS)) {
                unknown = unknown.help("did you mean `" + close + "`?");
            }
            boolean nested = section.value() instanceof YamlNode.Mapping inner
                    && inner.entries().stream()
                            .anyMatch(e -> GROUP_KEYS.contains(e.key().text()));
            problems.add(
                    nested
                            ? unknown.help("a nested group belongs under `children:`")
                            : unknown.help("valid keys are `hosts`, `vars` and `children`"));
            return;
        }
        switch (section.value()) {
            case YamlNode.Mapping mapping -> entries(group, sectionName, mapping);
            case YamlNode.Scalar scalar when InventoryYamlParser.isNothing(scalar) -> {}
            case YamlNode.Scalar scalar
            when !sectionName.equals("vars") ->
                entry(
                        group,
                        sectionName,
                        new YamlNode.Entry(
                                scalar, new YamlNode.Scalar("", YamlNode.Style.PLAIN, false, scalar.span())));
            case YamlNode.Scalar scalar -> reportInvalidSection(group, sectionName, scalar);
            case YamlNode.Sequence sequence -> reportInvalidSection(group, sectionName, sequence);
        }
    }

    private void reportInvalidSection(DraftGroup group, String sectionName, YamlNode node) {
        problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_STRUCTURE,
                        "`"
                                + sectionName
                                + "` of group `"
                                + group.name
                                + "` must be a mapping, not "
                                + (node instanceof YamlNode.Sequence ? "a list" : "a single value"),
                        node.span().firstLine())
                .help(
                        switch (sectionName) {
                            case "hosts" -> "write `web1:` instead of `- web1`, one host per line";
                            case "vars" -> "write `name: value` instead of `- name: value`";
                            default -> "write `web:` instead of `- web`, one group per line";
                        }));
    }

    private void entries(DraftGroup group, String sectionName, YamlNode.Mapping mapping) {
        if (sectionName.equals("vars")) {
            VariableFile.variables(mapping, problems).forEach(variable -> draft.set(group, variable));
        } else {
            mapping.entries().forEach(e -> entry(group, sectionName, e));
        }
    }

    private void entry(DraftGroup group, String sectionName, YamlNode.Entry entry) {
        if (sectionName.equals("children")) {
            group(entry)
                    .ifPresent(
                            child -> draft.child(group, child.name, entry.key().span()));
        } else {
            host(group, entry);
        }
    }

    private void host(DraftGroup group, YamlNode.Entry entry) {
        YamlNode.Scalar key = entry.key();
        if (!InventoryYamlParser.isText(key, "a host", problems)) {
            return;
        }
        List<DraftHost> hosts = draft.hosts(key.text(), InventoryYamlParser.positions(key), group);
        switch (entry.value()) {
            case YamlNode.Mapping mapping -> {
                List<InventoryVariable> variables = VariableFile.variables(mapping, problems);
                hosts.forEach(host -> variables.forEach(variable -> draft.set(host, variable)));
            }
            case YamlNode.Scalar scalar when InventoryYamlParser.isNothing(scalar) -> {}
            case YamlNode.Scalar scalar -> reportInvalidHost(key, scalar);
            case YamlNode.Sequence sequence -> reportInvalidHost(key, sequence);
        }
    }

    private void reportInvalidHost(YamlNode.Scalar key, YamlNode value) {
        problems.add(Diagnostic.error(
                        InventoryErrorCode.BAD_STRUCTURE,
                        "the variables of host `" + key.text() + "` must be a mapping",
                        value.span().firstLine())
                .help("write indented `name: value` lines under `" + key.text() + ":`"));
    }

    private static boolean isNothing(YamlNode node) {
        return node instanceof YamlNode.Scalar scalar && InventoryYamlParser.isNothing(scalar);
    }
}
