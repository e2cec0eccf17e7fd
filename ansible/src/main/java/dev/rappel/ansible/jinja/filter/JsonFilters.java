package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.text.syntax.PythonJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Filters that read JSON, and write it as Python's {@code json.dumps} does. */
public final class JsonFilters {

    private record Writer(PythonJson json, boolean sorted) {
        String write(Object value, String margin) {
            String inner = json.innerMargin(margin);
            return switch (value) {
                case String text -> json.quote(text);
                case Boolean truth -> truth.toString();
                case Py.Constant constant when constant == Py.Constant.NONE -> "null";
                case List<?> list ->
                    enclose('[', list.stream().map(item -> write(item, inner)).toList(), ']', margin);
                case Map<?, ?> map -> {
                    Stream<? extends Map.Entry<?, ?>> entries = map.entrySet().stream();
                    yield enclose(
                            '{',
                            (sorted ? entries.sorted((a, b) -> Py.compare(a.getKey(), b.getKey())) : entries)
                                    .map(entry -> key(entry.getKey()) + json.colon() + write(entry.getValue(), inner))
                                    .toList(),
                            '}',
                            margin);
                }
                default -> Printer.repr(value);
            };
        }

        private String key(Object key) {
            return json.quote(key instanceof String text ? text : write(key, ""));
        }

        private String enclose(char open, List<String> items, char close, String margin) {
            int separator = json.comma().length() + json.innerMargin(margin).length();
            Budget.checkSize(items.stream()
                    .mapToDouble(item -> item.length() + separator)
                    .sum());
            return json.enclose(open, items, close, margin);
        }
    }

    private static final int MAX_INDENT = 100;

    private JsonFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("from_json", (value, _) -> parse(Py.string(value)));
        filters.put("to_json", (value, arguments) -> {
            Object indent = arguments.keyword("indent", Py.Constant.NONE);
            Object separators = arguments.keyword("separators", List.of(indent == Py.Constant.NONE ? ", " : ",", ": "));
            return write(value, indent, Py.items(separators), arguments.keywordFlag("sort_keys"), arguments);
        });
        filters.put("to_nice_json", (value, arguments) -> {
            arguments.keyword("separators");
            return write(
                    value,
                    arguments.get("indent", 4L),
                    List.of(",", ": "),
                    Py.isTrue(arguments.get("sort_keys", true)),
                    arguments);
        });
        filters.put(
                "tojson",
                (value, arguments) -> write(value, Py.Constant.NONE, List.of(", ", ": "), true, arguments)
                        .replace("<", "\\u003c")
                        .replace(">", "\\u003e")
                        .replace("&", "\\u0026")
                        .replace("'", "\\u0027"));
    }

    public static String dump(Object value) {
        return new Writer(PythonJson.DEFAULT, false).write(value, "");
    }

    private static String write(
            Object value, Object indent, List<Object> separators, boolean sorted, Arguments arguments) {
        if (separators.size() != 2) {
            throw JinjaException.badValue("`separators` must be a pair");
        }
        if (indent != Py.Constant.NONE && Py.integer(indent) > MAX_INDENT) {
            throw JinjaException.limit("indentation too deep", MAX_INDENT);
        }
        if (sorted) {
            arguments.evaluation().keyTypes().requireSortable(value);
        }
        PythonJson json = new PythonJson(
                indent == Py.Constant.NONE
                        ? Optional.empty()
                        : Optional.of(" ".repeat(Math.clamp(Py.integer(indent), 0, MAX_INDENT))),
                Py.string(separators.get(0)),
                Py.string(separators.get(1)),
                Py.isTrue(arguments.keyword("ensure_ascii", true)));
        return new Writer(json, sorted).write(value, "");
    }

    private static Object parse(String text) {
        try {
            return convert(JsonMapper.shared().readTree(text), 0);
        } catch (JacksonException e) {
            throw JinjaException.badValue("invalid JSON: " + e.getOriginalMessage());
        }
    }

    private static Object convert(JsonNode node, int depth) {
        Budget.checkDepth(depth);
        return switch (node.getNodeType()) {
            case OBJECT -> {
                Map<Object, Object> fields = new LinkedHashMap<>();
                node.properties().forEach(field -> fields.put(field.getKey(), convert(field.getValue(), depth + 1)));
                yield fields;
            }
            case ARRAY -> Py.list(node.valueStream().map(item -> convert(item, depth + 1)));
            case NUMBER ->
                node.isIntegralNumber()
                        ? (Object) Py.whole(node.bigIntegerValue())
                        : (Object) Py.finite(node.doubleValue(0));
            case STRING -> node.stringValue();
            case BOOLEAN -> node.booleanValue(false);
            case NULL -> Py.Constant.NONE;
            default -> throw JinjaException.badValue("invalid JSON: the text is empty");
        };
    }
}
