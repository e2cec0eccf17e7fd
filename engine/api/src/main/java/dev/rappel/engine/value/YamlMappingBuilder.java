package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the entries of one mapping, enforcing unique string keys and applying {@code <<} merges.
 */
final class YamlMappingBuilder {
    private final YamlReader.Dialect dialect;
    private final DiagnosticCollector problems;
    private final Map<String, YamlNode.Entry> own = new LinkedHashMap<>();
    private final Map<String, YamlNode.Entry> merged = new LinkedHashMap<>();

    YamlMappingBuilder(YamlReader.Dialect dialect, DiagnosticCollector problems) {
        this.dialect = dialect;
        this.problems = problems;
    }

    /**
     * @param plain whether the key is unquoted and not an alias
     * @param reported whether an error was already reported for this key
     */
    void add(YamlNode key, boolean plain, YamlNode value, boolean reported) {
        if (!(key instanceof YamlNode.Scalar scalar)) {
            if (!reported) {
                problems.add(notText(key));
            }
            return;
        }
        if (plain && scalar.text().equals("<<")) {
            merge(scalar, value);
            return;
        }
        if (scalar.text().isEmpty() && scalar.style() == YamlNode.Style.PLAIN) {
            if (!reported) {
                problems.add(Diagnostic.error(YamlErrorCode.KEY_NOT_TEXT, "a key is missing", key.span())
                        .label("expected a key before the `:`"));
            }
            return;
        }
        YamlNode.Entry first = own.get(scalar.text());
        // If the caller continues despite the error, the last value wins, as in Ansible.
        own.put(scalar.text(), new YamlNode.Entry(first == null ? scalar : first.key(), value));
        if (first != null) {
            problems.add(Diagnostic.error(
                            YamlErrorCode.DUPLICATE_KEY,
                            "`" + UntypedDecoder.shorten(scalar.text()) + "` appears twice in this mapping",
                            key.span())
                    .label("duplicate key")
                    .related(first.key().span(), "first defined here")
                    .help("remove one of the duplicate keys"));
        }
    }

    private static Diagnostic notText(YamlNode key) {
        String kind = key instanceof YamlNode.Mapping ? "a mapping" : "a list";
        return Diagnostic.error(YamlErrorCode.KEY_NOT_TEXT, "a key cannot be " + kind, key.span())
                .label("a key must be a string")
                .help("if this is a string that begins with a bracket, quote it");
    }

    /**
     * Applies a {@code <<} merge key. Earlier merged mappings take precedence over later ones, and the mapping's own
     * keys take precedence over all merged keys.
     */
    private void merge(YamlNode.Scalar key, YamlNode value) {
        if (dialect == YamlReader.Dialect.PLAYBOOK) {
            problems.add(
                    Diagnostic.error(YamlErrorCode.MERGE_KEY, "merge keys are not allowed in a playbook", key.span())
                            .note("each task must be self-contained")
                            .help("list the keys explicitly; merge keys are allowed in `vars_files`"));
            return;
        }
        List<YamlNode> sources = value instanceof YamlNode.Sequence many ? many.items() : List.of(value);
        for (YamlNode source : sources) {
            if (source instanceof YamlNode.Mapping mapping) {
                mapping.entries().forEach(e -> merged.putIfAbsent(e.key().text(), e));
            } else {
                problems.add(Diagnostic.error(
                                YamlErrorCode.MERGE_KEY, "`<<` takes a mapping or a list of mappings", key.span())
                        .related(source.span(), "this is neither"));
            }
        }
    }

    List<YamlNode.Entry> entries() {
        if (merged.isEmpty()) {
            return new ArrayList<>(own.values());
        }
        Map<String, YamlNode.Entry> all = new LinkedHashMap<>(merged);
        all.putAll(own);
        return new ArrayList<>(all.values());
    }
}
