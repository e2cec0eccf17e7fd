package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.text.ConfigParserSyntax;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fact {@code local}: the JSON or INI that the files in facts.d contain or print. */
final class LocalFacts {
    private static final String SECTION = "local ";

    private LocalFacts() {}

    static Value of(HostReport host) {
        ResultBuilder facts = new ResultBuilder();
        host.sectionNames().stream()
                .filter(section -> section.startsWith(SECTION))
                .forEach(section -> {
                    String path = section.substring(SECTION.length());
                    String status = host.section("status " + path).strip();
                    String text = host.section(section);
                    // As in Ansible, a file that cannot be used yields its error as the fact.
                    facts.put(
                            path.substring(path.lastIndexOf('/') + 1).replace(".fact", ""),
                            status.equals("0")
                                    ? JsonValues.parse(text)
                                            .or(() -> parseIni(text))
                                            .orElseGet(() -> new Value.Text(path + " is neither JSON nor INI"))
                                    : new Value.Text(path + " failed with status " + status));
                });
        return facts.fields();
    }

    /** Parses INI as Python does, with references and a DEFAULT section. */
    static Optional<Value> parseIni(String text) {
        Map<String, SequencedMap<String, String>> sections = new LinkedHashMap<>();
        for (ConfigParserSyntax.Item item :
                ConfigParserSyntax.parse(text.lines().toList())) {
            switch (item) {
                case ConfigParserSyntax.Section(String name) -> sections.putIfAbsent(name, new LinkedHashMap<>());
                case ConfigParserSyntax.Option option ->
                    Objects.requireNonNull(sections.get(option.section())).put(option.name(), option.value());
                case ConfigParserSyntax.Invalid _ -> {
                    return Optional.empty();
                }
            }
        }
        Map<String, String> defaults = Objects.requireNonNullElse(sections.remove("DEFAULT"), Map.of());
        ResultBuilder ini = new ResultBuilder();
        sections.forEach((name, values) -> {
            defaults.forEach(values::putIfAbsent);
            ResultBuilder section = new ResultBuilder();
            values.forEach((key, value) -> section.put(key, interpolate(value, values)));
            ini.put(name, section.fields());
        });
        return Optional.of(ini.fields());
    }

    private static String interpolate(String value, Map<String, String> options) {
        return Pattern.compile("%%|%\\(([^)]+)\\)s")
                .matcher(value)
                .replaceAll(reference -> Matcher.quoteReplacement(
                        reference.group(1) == null
                                ? "%"
                                : options.getOrDefault(
                                        reference.group(1).toLowerCase(Locale.ROOT), reference.group())));
    }
}
