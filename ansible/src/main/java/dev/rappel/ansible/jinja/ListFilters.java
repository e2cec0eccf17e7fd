package dev.rappel.ansible.jinja;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Filters for sequences. Set operations keep the input order, which Ansible leaves unspecified. */
final class ListFilters {
    private ListFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("list", (value, _) -> Py.items(value));
        for (String name : List.of("length", "count")) {
            filters.put(name, (value, _) -> (long) Py.items(value).size());
        }
        filters.put("first", (value, _) -> Py.items(value).stream().findFirst().orElse(new Py.Undefined("first")));
        filters.put(
                "last",
                (value, _) -> Py.items(value).reversed().stream().findFirst().orElse(new Py.Undefined("last")));
        filters.put(
                "reverse",
                (value, _) -> value instanceof String
                        ? Strings.join("", Py.items(value).reversed())
                        : new ArrayList<>(Py.items(value).reversed()));
        filters.put(
                "join",
                (value, arguments) -> Strings.join(
                        Printer.str(arguments.get("d", "")),
                        Py.list(Py.items(value).stream().map(attribute(arguments)))));
        filters.put(
                "sum",
                (value, arguments) -> Py.items(value).stream()
                        .map(attribute(arguments))
                        .reduce(
                                arguments.get("start", 0L),
                                (sum, item) -> Operators.apply("+", sum, item, arguments.evaluation())));
        filters.put("sort", (value, arguments) -> {
            boolean reverse = arguments.flag("reverse");
            Comparator<Object> order = order(arguments);
            return Py.list(Py.items(value).stream().sorted(reverse ? order.reversed() : order));
        });
        filters.put(
                "min",
                (value, arguments) ->
                        Py.items(value).stream().min(order(arguments)).orElse(new Py.Undefined("min")));
        filters.put(
                "max",
                (value, arguments) ->
                        Py.items(value).stream().max(order(arguments)).orElse(new Py.Undefined("max")));
        filters.put("unique", (value, arguments) -> unique(Py.items(value), sortKey(arguments), arguments));
        filters.put(
                "union",
                (value, arguments) -> unique(
                        Py.list(Stream.concat(Py.items(value).stream(), Py.items(arguments.get("b")).stream())),
                        item -> item,
                        arguments));
        filters.put("intersect", (value, arguments) -> retain(value, arguments, true));
        filters.put("difference", (value, arguments) -> retain(value, arguments, false));
        filters.put("flatten", (value, arguments) -> {
            Object levels = arguments.get("levels", Py.Constant.NONE);
            return flatten(value, levels == Py.Constant.NONE ? Long.MAX_VALUE : Py.integer(levels));
        });
        filters.put("zip", (value, arguments) -> {
            List<Object> left = Py.items(value);
            List<Object> right = Py.items(arguments.get(""));
            return Py.list(IntStream.range(0, Math.min(left.size(), right.size()))
                    .mapToObj(i -> new Py.Tuple(List.of(left.get(i), right.get(i)))));
        });
        filters.put("product", (value, arguments) -> {
            List<Object> left = Py.items(value);
            List<Object> right = Py.items(arguments.get(""));
            Budget.checkSize(3.0 * left.size() * right.size());
            return Py.list(left.stream().flatMap(a -> right.stream().map(b -> new Py.Tuple(List.of(a, b)))));
        });
        filters.put("map", ListFilters::map);
        filters.put("select", (value, arguments) -> select(value, item -> item, arguments, true));
        filters.put("reject", (value, arguments) -> select(value, item -> item, arguments, false));
        filters.put(
                "selectattr", (value, arguments) -> select(value, path(arguments.get(""), arguments), arguments, true));
        filters.put(
                "rejectattr",
                (value, arguments) -> select(value, path(arguments.get(""), arguments), arguments, false));
    }

    private static UnaryOperator<Object> attribute(Arguments arguments) {
        return path(arguments.get("attribute", Py.Constant.NONE), arguments);
    }

    private static UnaryOperator<Object> path(Object path, Arguments arguments) {
        if (path == Py.Constant.NONE) {
            return item -> item;
        }
        return item -> {
            Object value = item;
            for (String part : Printer.str(path).split("\\.", -1)) {
                value = Members.find(
                        value, part.matches("\\d{1,9}") ? Long.valueOf(part) : part, false, arguments.evaluation());
            }
            return arguments.evaluation().read(value);
        };
    }

    static UnaryOperator<Object> sortKey(Arguments arguments) {
        boolean caseSensitive = arguments.flag("case_sensitive");
        UnaryOperator<Object> attribute = attribute(arguments);
        return item -> {
            Object key = Py.defined(attribute.apply(item));
            return !caseSensitive && key instanceof String text ? text.toLowerCase(Locale.ROOT) : key;
        };
    }

    private static Comparator<Object> order(Arguments arguments) {
        return Comparator.comparing(sortKey(arguments), Py::compare);
    }

    private static List<Object> unique(List<Object> items, UnaryOperator<Object> key, Arguments arguments) {
        List<Object> seen = new ArrayList<>();
        List<Object> unique = new ArrayList<>();
        for (Object item : items) {
            arguments.evaluation().budget().spend(seen.size());
            if (!Py.contains(seen, key.apply(item))) {
                seen.add(key.apply(item));
                unique.add(item);
            }
        }
        return unique;
    }

    private static Object retain(Object value, Arguments arguments, boolean present) {
        List<Object> items = unique(Py.items(value), item -> item, arguments);
        List<Object> other = Py.items(arguments.get("b"));
        arguments.evaluation().budget().spend((long) items.size() * other.size());
        return Py.list(items.stream().filter(item -> Py.contains(other, item) == present));
    }

    private static List<Object> flatten(Object value, long levels) {
        List<Object> flat = new ArrayList<>();
        for (Object item : Py.items(value)) {
            if (item instanceof List && levels > 0) {
                flat.addAll(flatten(item, levels - 1));
            } else if (item != Py.Constant.NONE && !item.equals("None") && !item.equals("null")) {
                flat.add(item);
            }
        }
        return flat;
    }

    private static Object map(Object value, Arguments arguments) {
        Optional<Object> attribute = arguments.keyword("attribute");
        if (attribute.isEmpty()) {
            return Py.list(Py.items(value).stream().map(bind(Plugins.filter(arguments.string("filter")), arguments)));
        }
        Object fallback = arguments.read(arguments.keyword("default").orElse(Py.Constant.NONE));
        return Py.list(Py.items(value).stream()
                .map(path(arguments.read(attribute.get()), arguments))
                .map(item -> item instanceof Py.Undefined && fallback != Py.Constant.NONE ? fallback : item));
    }

    private static Object select(Object value, UnaryOperator<Object> key, Arguments arguments, boolean keep) {
        UnaryOperator<Object> test = bind(Plugins.test(arguments.string("", "truthy")), arguments);
        return Py.list(Py.items(value).stream().filter(item -> Py.isTrue(test.apply(key.apply(item))) == keep));
    }

    /** Returns a function that calls the plugin with the remaining arguments. */
    private static UnaryOperator<Object> bind(Plugins.Plugin plugin, Arguments arguments) {
        List<Object> rest = arguments.rest();
        Map<String, Object> keywords = arguments.keywords();
        return item ->
                arguments.evaluation().read(plugin.apply(item, new Arguments(rest, keywords, arguments.evaluation())));
    }
}
