package dev.rappel.ansible.jinja;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Global functions and lookups. */
final class Functions {
    private Functions() {}

    static Optional<Object> find(String name, Evaluation evaluation) {
        Py.Callable function = switch (name) {
            case "range" -> Functions::range;
            case "dict" -> Functions::dict;
            case "namespace" -> arguments -> new Members.Namespace(dict(arguments));
            case "lookup" -> arguments -> lookup(arguments, evaluation);
            case "query", "q" -> arguments -> new ArrayList<>(List.of(arguments.read(lookup(arguments, evaluation))));
            default -> null;
        };
        return Optional.ofNullable(function);
    }

    private static Map<Object, Object> dict(Arguments arguments) {
        Object source = arguments.get("", List.of());
        Map<Object, Object> result = new LinkedHashMap<>();
        for (Object item : source instanceof Map ? Py.pairs(source) : Py.items(source)) {
            List<Object> pair = Py.items(item);
            if (pair.size() != 2) {
                throw Py.expected("a pair", item);
            }
            result.put(Py.key(pair.get(0)), pair.get(1));
        }
        result.putAll(arguments.keywords());
        return result;
    }

    private static Object range(Arguments arguments) {
        List<Long> bounds = arguments.rest().stream().map(Py::integer).toList();
        if (bounds.isEmpty() || bounds.size() > 3) {
            throw JinjaException.badValue("`range` takes one to three arguments");
        }
        long end = bounds.get(bounds.size() == 1 ? 0 : 1);
        long step = bounds.size() == 3 ? bounds.get(2) : 1;
        if (step == 0) {
            throw JinjaException.badValue("the step of a range cannot be zero");
        }
        List<Object> items = new ArrayList<>();
        for (long i = bounds.size() == 1 ? 0 : bounds.get(0);
                step > 0 ? i < end : i > end;
                i = Math.addExact(i, step)) {
            if (items.size() == Budget.MAX_ITERATIONS) {
                throw JinjaException.limit("range too long", Budget.MAX_ITERATIONS);
            }
            items.add(i);
        }
        return new Py.View(items);
    }

    private static Object lookup(Arguments arguments, Evaluation evaluation) {
        String plugin = Plugins.shortName(arguments.string("plugin"));
        if (!plugin.equals("env") && !plugin.equals("vars")) {
            throw JinjaException.unsupported("the lookup `" + plugin + "`");
        }
        String name = arguments.string("name");
        Optional<Object> fallback = arguments.keyword("default");
        if (plugin.equals("env")) {
            return evaluation
                    .context()
                    .environment()
                    .apply(name)
                    .<Object>map(value -> value)
                    .or(() -> fallback)
                    .orElse("");
        }
        Object value = evaluation.find(name);
        return value instanceof Py.Undefined ? fallback.orElse(value) : value;
    }
}
