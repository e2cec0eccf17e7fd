package dev.rappel.ansible.jinja.runtime;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Global functions. */
public final class Functions {
    public static final Set<String> UNSUPPORTED = Set.of("now", "cycler", "lipsum", "super", "caller");

    private Functions() {}

    public static Optional<Object> find(String name) {
        Py.Callable function = switch (name) {
            case "range" -> Functions::range;
            case "dict" -> Functions::dict;
            case "namespace" -> arguments -> new Members.Namespace(dict(arguments));
            case "joiner" -> Functions::joiner;
            case "undef" -> arguments -> new Py.Undefined(arguments.string("hint", "undef()"));

            default -> null;
        };
        return Optional.ofNullable(function);
    }

    private static Py.Callable joiner(Arguments arguments) {
        Object separator = arguments.get("sep", ", ");
        Iterator<Object> separators = Stream.<Object>iterate("", _ -> separator).iterator();
        return _ -> separators.next();
    }

    public static Map<Object, Object> dict(Arguments arguments) {
        Object source = arguments.get("", List.of());
        Map<Object, Object> result = new LinkedHashMap<>();
        for (Object item : source instanceof Map ? Py.pairs(source) : Py.items(source)) {
            List<Object> pair = Py.pair(item);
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
        return range(
                bounds.size() == 1 ? 0 : bounds.get(0),
                bounds.get(bounds.size() == 1 ? 0 : 1),
                bounds.size() == 3 ? bounds.get(2) : 1);
    }

    public static Py.Range range(long start, long end, long step) {
        if (step == 0) {
            throw JinjaException.badValue("the step of a range cannot be zero");
        }
        List<Object> items = new ArrayList<>();
        for (long i = start; step > 0 ? i < end : i > end; i = Math.addExact(i, step)) {
            if (items.size() == Budget.MAX_ITERATIONS) {
                throw JinjaException.limit("range too long", Budget.MAX_ITERATIONS);
            }
            items.add(i);
        }
        return new Py.Range(items);
    }
}
