package dev.rappel.cli.session;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a shipped playbook says about itself.
 *
 * @param header its leading comment: what it does, an example and notes
 * @param defaults its own and those of the playbooks that it imports, by name
 */
public record PlaybookDescription(String name, List<String> header, SequencedMap<String, Default> defaults) {
    private static final Pattern MANUAL = Pattern.compile("Manual: (\\S+)");

    /** @param meaning the comment beside it; may be empty */
    public record Default(String value, String meaning) {}

    public static PlaybookDescription of(ShippedFiles.Item playbook) throws IOException {
        List<String> header = Files.readAllLines(playbook.path()).stream()
                .takeWhile(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^# ?", ""))
                .toList();
        SequencedMap<String, Default> defaults = new TreeMap<>();
        addDefaults(playbook.path(), defaults);
        return new PlaybookDescription(playbook.name(), header, defaults);
    }

    private static void addDefaults(Path file, Map<String, Default> defaults) throws IOException {
        SourceText source = new SourceText(file.toString(), Files.readString(file));
        if (!(YamlReader.read(source, new DiagnosticCollector()).orElse(null) instanceof YamlNode.Sequence plays)) {
            return;
        }
        for (YamlNode play : plays.items()) {
            if (field(play, "import_playbook") instanceof YamlNode.Scalar imported) {
                Map<String, Default> ofImport = new HashMap<>();
                addDefaults(file.resolveSibling(imported.text()), ofImport);
                if (field(play, "vars") instanceof YamlNode.Mapping fixed) {
                    fixed.entries()
                            .forEach(variable -> ofImport.remove(variable.key().text()));
                }
                ofImport.forEach(defaults::putIfAbsent);
            } else if (field(play, "defaults") instanceof YamlNode.Mapping own) {
                own.entries()
                        .forEach(variable -> defaults.merge(
                                variable.key().text(),
                                defaultOf(variable.value().span()),
                                (first, later) -> first.meaning().isEmpty() ? later : first));
            }
        }
    }

    private static @Nullable YamlNode field(YamlNode play, String key) {
        return play instanceof YamlNode.Mapping mapping
                ? mapping.entry(key).map(YamlNode.Entry::value).orElse(null)
                : null;
    }

    private static Default defaultOf(SourceSpan value) {
        String rest = value.source()
                .text()
                .substring(value.end())
                .lines()
                .findFirst()
                .orElse("")
                .strip();
        return new Default(
                value.text().replaceAll("\\s+", " "),
                rest.startsWith("#") ? rest.substring(1).strip() : "");
    }

    /** Returns the first sentence of the header. */
    public String purpose() {
        return header.stream()
                .takeWhile(line -> !line.isBlank())
                .collect(Collectors.joining(" "))
                .split("\\.( |$)", 2)[0];
    }

    /** Returns its page, relative to the manual's directory. */
    public Optional<String> manual() {
        return header.stream()
                .map(MANUAL::matcher)
                .filter(Matcher::matches)
                .map(page -> page.group(1))
                .findFirst();
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(name, ""));
        lines.addAll(header);
        if (!defaults.isEmpty()) {
            lines.addAll(List.of("", "Variables, which the inventory or -e can set:"));
            defaults.forEach((variable, preset) -> lines.add("  " + variable + ": " + preset.value()
                    + (preset.meaning().isEmpty() ? "" : "  # " + preset.meaning())));
        }
        return lines;
    }
}
