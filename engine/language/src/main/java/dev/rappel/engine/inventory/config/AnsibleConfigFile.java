package dev.rappel.engine.inventory.config;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.text.ConfigParserSyntax;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The settings in an {@code ansible.cfg}, which has the syntax of Python's {@code configparser}. */
final class AnsibleConfigFile {
    static final String NAME = "ansible.cfg";

    private static final Pattern INLINE_COMMENT = Pattern.compile("\\s;.*");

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
        List<String> lines = IntStream.rangeClosed(1, source.lineCount())
                .mapToObj(number ->
                        INLINE_COMMENT.matcher(source.lineText(number)).replaceFirst(""))
                .toList();
        for (ConfigParserSyntax.Item item : ConfigParserSyntax.parse(lines)) {
            switch (item) {
                case ConfigParserSyntax.Section(String name) -> sections.add(name);
                case ConfigParserSyntax.Option(String section, String name, String value, int line, int column) -> {
                    SourceSpan span = span(source, line, column, name.length());
                    if (entries.put(section + "." + name, new Entry(value.strip(), span)) != null) {
                        problems.add(Diagnostic.error(
                                        InventoryErrorCode.BAD_ANSIBLE_CONFIG,
                                        "`" + span.text() + "` is set twice",
                                        span)
                                .help("remove one of the lines"));
                    }
                }
                case ConfigParserSyntax.Invalid(int line, int column, int length) ->
                    problems.add(Diagnostic.error(
                                    InventoryErrorCode.BAD_ANSIBLE_CONFIG,
                                    "this line is not a setting in a section",
                                    span(source, line, column, length))
                            .help("write `NAME = VALUE` below a section such as `[defaults]`"));
            }
        }
    }

    private static SourceSpan span(SourceText source, int line, int column, int length) {
        int start = source.lineStart(line + 1) + column;
        return source.span(start, start + length);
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
