package dev.rappel.engine.inventory.config;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings in an {@code ansible.cfg}, which has the syntax of Python's {@code configparser}. */
final class AnsibleConfigFile {
    static final String NAME = "ansible.cfg";

    private static final Pattern SECTION = Pattern.compile("\\[(.+)].*");
    private static final Pattern SETTING = Pattern.compile("([^=:]*[^=:\\s])\\s*[=:]\\s*(.*)");
    private static final Pattern COMMENT = Pattern.compile("^\\s*[#;].*|\\s;.*");

    /** @param span the setting's name */
    record Entry(String value, SourceSpan span) {}

    private final Map<String, Entry> entries = new HashMap<>();
    private final Set<String> sections = new HashSet<>();

    private AnsibleConfigFile() {}

    static AnsibleConfigFile read(Path path, DiagnosticCollector problems) {
        AnsibleConfigFile file = new AnsibleConfigFile();
        new SourceTextReader().read(path, problems).ifPresent(source -> file.parse(source, problems));
        return file;
    }

    private void parse(SourceText source, DiagnosticCollector problems) {
        String section = "";
        String key = "";
        int keyIndent = 0;
        for (int number = 1; number <= source.lineCount(); number++) {
            String raw =
                    COMMENT.matcher(source.lineText(number)).replaceFirst("").stripTrailing();
            String line = raw.stripLeading();
            if (line.isEmpty()) {
                continue;
            }
            int indent = raw.length() - line.length();
            int start = source.lineStart(number) + indent;
            Matcher header = SECTION.matcher(line);
            Matcher setting = SETTING.matcher(line);
            Entry previous = entries.get(key);
            if (previous != null && indent > keyIndent) {
                entries.put(key, new Entry((previous.value() + "\n" + line).strip(), previous.span()));
            } else if (header.matches()) {
                section = header.group(1);
                sections.add(section);
                key = "";
            } else if (setting.matches() && !section.isEmpty()) {
                key = section + "." + setting.group(1).toLowerCase(Locale.ROOT);
                keyIndent = indent;
                SourceSpan name = source.span(start, start + setting.end(1));
                if (entries.put(key, new Entry(setting.group(2), name)) != null) {
                    problems.add(Diagnostic.error(
                                    InventoryErrorCode.BAD_ANSIBLE_CONFIG, "`" + name.text() + "` is set twice", name)
                            .help("remove one of the lines"));
                }
            } else {
                problems.add(Diagnostic.error(
                                InventoryErrorCode.BAD_ANSIBLE_CONFIG,
                                "this line is not a setting in a section",
                                source.span(start, start + line.length()))
                        .help("write `NAME = VALUE` below a section such as `[defaults]`"));
            }
        }
    }

    /** Looks up {@code SECTION.NAME}. Every section inherits the settings of {@code [DEFAULT]}. */
    Optional<Entry> find(String key) {
        int dot = key.indexOf('.');
        return Optional.ofNullable(entries.get(key))
                .or(() -> sections.contains(key.substring(0, dot))
                        ? Optional.ofNullable(entries.get("DEFAULT" + key.substring(dot)))
                        : Optional.empty())
                .map(entry -> new Entry(entry.value().replaceFirst("(?s)^(['\"])(.*)\\1$", "$2"), entry.span()));
    }
}
