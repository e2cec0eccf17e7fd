package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Filters that read and write YAML. */
final class YamlFilters {
    static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d{4}-\\d\\d?-\\d\\d?(?:[Tt]|[ \\t]+)\\d\\d?:\\d\\d:\\d\\d"
                    + "(?:\\.\\d*)?(?:[ \\t]*(?:Z|[-+]\\d\\d?(?::\\d\\d)?))?");

    private YamlFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put(
                "to_yaml",
                (value, arguments) -> write(value, arguments.keyword("indent", 2L), Py.Constant.NONE, arguments));
        filters.put("to_nice_yaml", (value, arguments) -> write(value, arguments.get("indent", 4L), false, arguments));
        filters.put("from_yaml", (value, arguments) -> {
            if (!(value instanceof String text)) {
                return value;
            }
            List<Object> documents = parse(text, arguments.evaluation());
            if (documents.size() > 1) {
                throw JinjaException.badValue("expected one YAML document; use `from_yaml_all`");
            }
            return documents.isEmpty() ? Py.Constant.NONE : documents.getFirst();
        });
        filters.put(
                "from_yaml_all",
                (value, arguments) -> value instanceof String text
                        ? text.isBlank() ? List.of() : parse(text, arguments.evaluation())
                        : value == Py.Constant.NONE ? List.of() : value);
    }

    private static String write(Object value, Object indent, Object flowStyle, Arguments arguments) {
        Object flow = arguments.keyword("default_flow_style", flowStyle);
        YamlWriter.Options options = new YamlWriter.Options(
                flow == Py.Constant.NONE ? Optional.empty() : Optional.of(Py.isTrue(flow)),
                Py.isTrue(arguments.keyword("sort_keys", true)),
                arguments.keywordFlag("explicit_start"));
        YamlText text = new YamlText(Py.integer(indent), Py.integer(arguments.keyword("width", 0L)));
        return new YamlWriter(options, text, arguments.evaluation().keyTypes()).document(value);
    }

    private static List<Object> parse(String text, Evaluation evaluation) {
        DiagnosticCollector problems = new DiagnosticCollector();
        List<YamlNode> documents =
                YamlReader.readAll(new SourceText("from_yaml", text), YamlReader.Dialect.VARIABLES, problems);
        if (problems.hasErrors()) {
            throw JinjaException.badValue(
                    "invalid YAML: " + problems.sorted().getFirst().title());
        }
        return Py.list(documents.stream().map(document -> convert(document, evaluation)));
    }

    private static Object convert(YamlNode node, Evaluation evaluation) {
        return switch (node) {
            case YamlNode.Scalar scalar
            when scalar.style() == YamlNode.Style.PLAIN
                    && TIMESTAMP.matcher(scalar.text()).matches() ->
                throw JinjaException.unsupported("an unquoted date in YAML");
            case YamlNode.Scalar scalar -> evaluation.read(UntypedDecoder.fromScalar(scalar));
            case YamlNode.Sequence sequence ->
                Py.list(sequence.items().stream().map(item -> convert(item, evaluation)));
            case YamlNode.Mapping mapping -> {
                Map<Object, Object> fields = new LinkedHashMap<>();
                mapping.entries()
                        .forEach(entry -> fields.put(
                                Py.key(convert(entry.key(), evaluation)), convert(entry.value(), evaluation)));
                yield fields;
            }
        };
    }
}
