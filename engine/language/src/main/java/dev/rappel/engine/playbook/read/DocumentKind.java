package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import dev.rappel.engine.value.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The kind of an input file, detected from its content. */
public enum DocumentKind {
    PLAYBOOK("playbook"),
    TASKS("list of tasks"),
    ROLE("role"),
    INVENTORY("inventory"),
    VARIABLES("variables");

    private static final List<String> YAML = List.of(".yml", ".yaml", ".json");
    private static final Set<String> GROUP_WORDS = Set.of("hosts", "vars", "children");

    private static final List<String> PLAY_KEYWORDS = List.of(
            "hosts",
            "tasks",
            "roles",
            "pre_tasks",
            "post_tasks",
            "strategy",
            "import_playbook",
            "ansible.builtin.import_playbook",
            "ansible.legacy.import_playbook");

    private final String words;

    DocumentKind(String words) {
        this.words = words;
    }

    /**
     * Detects the kind of a file or directory. An unreadable file is classified by its name, so
     * that the matching reader reports the error.
     */
    public static DocumentKind of(Path file) {
        if (Files.isDirectory(file)) {
            return isRole(file) ? ROLE : INVENTORY;
        }
        if (!Files.exists(file)) {
            // Any reader reports a missing file the same way.
            return PLAYBOOK;
        }
        Path name = file.getFileName();
        String lower = name == null ? "" : name.toString().toLowerCase(Locale.ROOT);
        boolean yaml = YAML.stream().anyMatch(lower::endsWith);
        Optional<SourceText> source = new SourceTextReader()
                .read(file, new DiagnosticCollector())
                .flatMap(s -> VaultDetector.plaintext(s, new DiagnosticCollector()));
        if (source.isEmpty() && VaultDetector.isEncrypted(file)) {
            return yaml ? VARIABLES : INVENTORY;
        }
        if (!yaml && source.filter(DocumentKind::beginsWithSection).isPresent()) {
            // An INI file. Letting the YAML parser fail on it would be slow.
            return INVENTORY;
        }
        Optional<YamlNode> root =
                source.flatMap(s -> YamlReader.read(s, YamlReader.Dialect.VARIABLES, new DiagnosticCollector()));
        return switch (root.orElse(null)) {
            case YamlNode.Sequence list when yaml || holdsMappings(list) -> list(list);
            case YamlNode.Mapping mapping when yaml || isInventory(mapping) -> mapping(mapping, lower);
            case YamlNode.Scalar scalar when yaml && YamlNodes.isNull(scalar) -> PLAYBOOK;
            case null -> yaml ? unreadable(source) : INVENTORY;
            default -> yaml ? PLAYBOOK : INVENTORY;
        };
    }

    private static boolean isRole(Path directory) {
        return Files.isDirectory(directory.resolve("tasks")) || Files.isRegularFile(directory.resolve("meta/main.yml"));
    }

    private static boolean beginsWithSection(SourceText source) {
        return source.text()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .filter(line -> line.matches("\\[[\\w.:-]+]\\s*"))
                .isPresent();
    }

    private static boolean holdsMappings(YamlNode.Sequence list) {
        return list.items().stream().anyMatch(YamlNode.Mapping.class::isInstance);
    }

    private static DocumentKind list(YamlNode.Sequence list) {
        boolean tasks = holdsMappings(list)
                && list.items().stream()
                        .filter(YamlNode.Mapping.class::isInstance)
                        .map(YamlNode.Mapping.class::cast)
                        .noneMatch(m ->
                                PLAY_KEYWORDS.stream().anyMatch(k -> m.entry(k).isPresent()));
        return tasks ? TASKS : PLAYBOOK;
    }

    private static DocumentKind mapping(YamlNode.Mapping mapping, String name) {
        if (mapping.entry("tasks").isPresent()
                || (mapping.entry("hosts").isPresent() && mapping.entry("name").isPresent())) {
            // A play without its leading dash.
            return PLAYBOOK;
        }
        return isInventory(mapping) || name.startsWith("hosts") || name.startsWith("inventory") ? INVENTORY : VARIABLES;
    }

    private static boolean isInventory(YamlNode.Mapping mapping) {
        return mapping.entry("plugin").isPresent()
                || mapping.entry("all").isPresent()
                || mapping.entry("_meta").isPresent()
                || (!mapping.entries().isEmpty()
                        && mapping.entries().stream().allMatch(e -> isGroup(e.value()))
                        && mapping.entries().stream().anyMatch(e -> !YamlNodes.isNull(e.value())));
    }

    private static boolean isGroup(YamlNode node) {
        return YamlNodes.isNull(node)
                || (node instanceof YamlNode.Mapping group
                        && !group.entries().isEmpty()
                        && group.entries().stream()
                                .allMatch(e -> GROUP_WORDS.contains(e.key().text())));
    }

    /**
     * Classifies a file that is not valid YAML. The file is assumed to be a playbook if its first line begins with a
     * dash.
     */
    private static DocumentKind unreadable(Optional<SourceText> source) {
        if (source.isEmpty()) {
            return PLAYBOOK;
        }
        boolean dash = source.get()
                .text()
                .lines()
                .filter(l -> !l.isBlank() && !l.startsWith("#") && !l.startsWith("---"))
                .findFirst()
                .map(l -> l.strip().startsWith("-"))
                .orElse(true);
        return dash ? PLAYBOOK : VARIABLES;
    }

    @Override
    public String toString() {
        return words;
    }
}
