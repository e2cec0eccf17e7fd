package dev.rappel.modules.etcd.format.config;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An etcd YAML configuration file, parsed into keys and their positions. */
record ParsedConfigFile(String path, String text, List<Entry> entries, Optional<String> unreadable) {
    /** Matches the spellings of YAML null. */
    private static final String YAML_NULL = "~|null|Null|NULL";

    /**
     * One key and its value.
     *
     * @param key the key, with nested keys joined by a dot
     * @param value the value, empty for null; list items are joined by commas
     * @param indent the text before the key on its line
     * @param rest the text from the colon to the end of the entry's last line, or to the end of the
     *     value in a flow mapping
     * @param start the offset of the entry's line, or of its key in a flow mapping
     * @param end the offset after the entry
     * @param between the separator before the next entry in a flow mapping; empty in a block
     *     mapping
     */
    record Entry(String key, String value, String indent, String rest, int start, int end, Optional<String> between) {
        /**
         * Returns the replacement for the text from {@code start} to {@code end}, containing the
         * given keys.
         */
        String replacementText(List<String> keys) {
            if (keys.isEmpty()) {
                return "";
            }
            if (between.isPresent()) {
                return String.join(", ", keys) + between.get();
            }
            String lines = String.join("\n", keys);
            return lines.endsWith("\n") ? lines : lines + "\n";
        }
    }

    static ParsedConfigFile of(String path, String text) {
        SourceText source = new SourceText(path, text);
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<YamlNode> node = YamlReader.read(source, YamlReader.Dialect.VARIABLES, problems);
        if (node.isEmpty() || problems.hasErrors()) {
            return new ParsedConfigFile(path, text, List.of(), Optional.of(firstError(problems)));
        }
        if (!(node.get() instanceof YamlNode.Mapping mapping)) {
            return new ParsedConfigFile(path, text, List.of(), Optional.of("it is not a YAML mapping"));
        }
        List<Entry> found = new ArrayList<>();
        Optional<SourceSpan> unsupported = isInBraces(mapping) ? Optional.of(mapping.span()) : read(mapping, "", found);
        return unsupported.isEmpty()
                ? new ParsedConfigFile(path, text, List.copyOf(found), Optional.empty())
                : new ParsedConfigFile(path, text, List.of(), unsupported.map(ParsedConfigFile::onLines));
    }

    /** Returns only the values by key, which any layout allows. */
    static <X extends Exception> Map<String, String> values(String path, String text, Function<String, X> invalid)
            throws X {
        DiagnosticCollector problems = new DiagnosticCollector();
        // etcd accepts a byte order mark and other invisible characters, and takes the last of repeated keys.
        SourceText source = new SourceText(path, text.replaceAll("\\p{Cf}", ""));
        Optional<YamlNode> node = YamlReader.read(source, YamlReader.Dialect.VARIABLES, problems);
        problems.removeIf(problem -> problem.code() == YamlErrorCode.DUPLICATE_KEY);
        if (problems.hasErrors()) {
            throw invalid.apply(firstError(problems));
        }
        Map<String, String> values = new LinkedHashMap<>();
        if (node.orElse(null) instanceof YamlNode.Mapping mapping) {
            collectValues(mapping, "", values);
        }
        return values;
    }

    private static void collectValues(YamlNode.Mapping mapping, String prefix, Map<String, String> values) {
        for (YamlNode.Entry each : mapping.entries()) {
            String key = prefix + each.key().text();
            if (each.value() instanceof YamlNode.Mapping nested && isSection(key)) {
                collectValues(nested, key + ".", values);
            } else {
                values.put(key, value(each.value()));
            }
        }
    }

    private static boolean isSection(String key) {
        return key.endsWith("transport-security");
    }

    /** Describes the first parse error, with its line number. */
    static String firstError(DiagnosticCollector problems) {
        return problems.sorted().stream()
                .findFirst()
                .map(d -> d.span().map(at -> "line " + at.line() + ": ").orElse("") + d.title())
                .orElse("it is not valid YAML");
    }

    private static String onLines(SourceSpan unsupported) {
        return "line "
                + unsupported.line()
                + " has an unsupported layout: write each key on a line of its own, as `name: m1`, without braces"
                + " around them";
    }

    private static boolean isInBraces(YamlNode.Mapping mapping) {
        return mapping.span().text().startsWith("{");
    }

    /** Collects the entries, and returns the first key that is not on a line of its own. */
    private static Optional<SourceSpan> read(YamlNode.Mapping mapping, String prefix, List<Entry> found) {
        for (int i = 0; i < mapping.entries().size(); i++) {
            YamlNode.Entry each = mapping.entries().get(i);
            String key = prefix + each.key().text();
            Optional<SourceSpan> unsupported = Optional.empty();
            if (each.value() instanceof YamlNode.Mapping nested && isSection(key)) {
                unsupported = read(nested, key + ".", found);
            } else if (isInBraces(mapping)) {
                int end = i + 1 < mapping.entries().size()
                        ? mapping.entries().get(i + 1).key().span().start()
                        : mapping.span().end() - 1;
                found.add(inBraces(each, key, end));
            } else if (indent(each).isBlank()) {
                found.add(onLines(each, key));
            } else {
                unsupported = Optional.of(each.key().span());
            }
            if (unsupported.isPresent()) {
                return unsupported;
            }
        }
        return Optional.empty();
    }

    private static String indent(YamlNode.Entry each) {
        SourceSpan key = each.key().span();
        return key.source().text().substring(key.source().lineStart(key.line()), key.start());
    }

    private static Entry inBraces(YamlNode.Entry each, String key, int end) {
        SourceSpan value = each.value().span();
        return new Entry(
                key,
                value(each.value()),
                "",
                ": " + value.text(),
                each.key().span().start(),
                end,
                Optional.of(value.source().text().substring(value.end(), end)));
    }

    private static Entry onLines(YamlNode.Entry each, String key) {
        SourceSpan name = each.key().span();
        String text = name.source().text();
        int valueEnd = Math.max(name.end(), each.value().span().end());
        // A block's span may reach to the start of the line after it.
        while (valueEnd > name.start() && Character.isWhitespace(text.charAt(valueEnd - 1))) {
            valueEnd--;
        }
        int lineEnd = text.indexOf('\n', valueEnd);
        lineEnd = lineEnd < 0 ? text.length() : lineEnd + 1;
        return new Entry(
                key,
                value(each.value()),
                indent(each),
                text.substring(name.end(), lineEnd),
                name.source().lineStart(name.line()),
                lineEnd,
                Optional.empty());
    }

    private static String value(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar ->
                scalar.style() == YamlNode.Style.PLAIN && scalar.text().matches(YAML_NULL) ? "" : scalar.text();
            case YamlNode.Sequence list ->
                list.items().stream().map(ParsedConfigFile::value).collect(Collectors.joining(","));
            case YamlNode.Mapping mapping ->
                mapping.entries().stream()
                        .map(e -> e.key().text() + "=" + value(e.value()))
                        .collect(Collectors.joining(","));
        };
    }

    /** Formats a string as a YAML scalar, quoting it only if necessary. */
    static String plain(String text) {
        return text.matches("[A-Za-z0-9_./=@%+(),:-]*[A-Za-z0-9_./=]") ? text : quoted(text);
    }

    /** Formats a string as a double-quoted YAML scalar. */
    static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
