package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Filters for sequences. */
public final class ListFilters {
    private ListFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("list", (value, _) -> Py.items(value));
        filters.put("length", (value, _) -> (long) Py.length(value));
        filters.put("count", filters.get("length"));
        filters.put(
                "first",
                (value, _) -> Py.length(value) == 0
                        ? new Py.Undefined("first")
                        : Py.view(value).getFirst());
        filters.put(
                "last",
                (value, _) -> Py.length(value) == 0
                        ? new Py.Undefined("last")
                        : Py.view(value).getLast());
        filters.put(
                "reverse",
                (value, _) -> value instanceof String
                        ? Strings.join("", Py.items(value).reversed())
                        : Py.items(value).reversed());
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
        filters.put("sort", ListFilters::sort);
        filters.put(
                "min",
                (value, arguments) ->
                        Py.items(value).stream().min(order(arguments)).orElse(new Py.Undefined("min")));
        filters.put(
                "max",
                (value, arguments) ->
                        Py.items(value).stream().max(order(arguments)).orElse(new Py.Undefined("max")));
        filters.put("groupby", ListFilters::groupBy);
        filters.put("batch", ListFilters::batch);
        filters.put("flatten", (value, arguments) -> {
            Object levels = arguments.get("levels", Py.Constant.NONE);
            return flatten(
                    value,
                    levels == Py.Constant.NONE ? Long.MAX_VALUE : Py.integer(levels),
                    Py.isTrue(arguments.get("skip_nulls", true)));
        });
        filters.put("zip", (value, arguments) -> zip(operands(value, arguments), Optional.empty()));
        filters.put(
                "zip_longest",
                (value, arguments) ->
                        zip(operands(value, arguments), Optional.of(arguments.keyword("fillvalue", Py.Constant.NONE))));
        filters.put("product", (value, arguments) -> product(operands(value, arguments)));
        filters.put("map", ListFilters::map);
        filters.put("select", (value, arguments) -> select(value, item -> item, arguments, true));
        filters.put("reject", (value, arguments) -> select(value, item -> item, arguments, false));
        filters.put(
                "selectattr", (value, arguments) -> select(value, path(arguments.get(""), arguments), arguments, true));
        filters.put(
                "rejectattr",
                (value, arguments) -> select(value, path(arguments.get(""), arguments), arguments, false));
    }

    static List<Object> operands(Object value, Arguments arguments) {
        return Py.list(Stream.concat(Stream.of(value), arguments.rest().stream()));
    }

    /** Stops at the shortest list, or at the longest if there is a filler. */
    public static List<Object> zip(List<Object> iterables, Optional<Object> filler) {
        List<List<Object>> lists = iterables.stream().map(Py::items).toList();
        int length = lists.stream()
                .mapToInt(List::size)
                .reduce(filler.isPresent() ? Math::max : Math::min)
                .orElse(0);
        return Py.list(IntStream.range(0, length)
                .mapToObj(i -> new Py.Tuple(
                        Py.list(lists.stream().map(list -> i < list.size() ? list.get(i) : filler.orElseThrow())))));
    }

    public static List<Object> product(List<Object> iterables) {
        List<Object> rows = List.of(new Py.Tuple(List.of()));
        for (Object iterable : iterables) {
            List<Object> items = Py.items(iterable);
            Budget.checkSize((double) rows.size() * items.size() * iterables.size());
            rows = Py.list(rows.stream()
                    .flatMap(row -> items.stream()
                            .map(item ->
                                    new Py.Tuple(Py.list(Stream.concat(Py.items(row).stream(), Stream.of(item)))))));
        }
        return rows;
    }

    public static List<Object> flatten(Object value, long levels, boolean skipNulls) {
        List<Object> flat = new ArrayList<>();
        for (Object item : Py.items(value)) {
            if (item instanceof List && levels > 0) {
                flat.addAll(flatten(item, levels - 1, skipNulls));
            } else if (!(skipNulls && (item == Py.Constant.NONE || "None".equals(item) || "null".equals(item)))) {
                flat.add(item);
            }
        }
        return flat;
    }

    private static UnaryOperator<Object> attribute(Arguments arguments) {
        return path(arguments.get("attribute", Py.Constant.NONE), arguments);
    }

    /** Returns a function that follows a dotted path, and whose result may be undefined. */
    private static UnaryOperator<Object> path(Object path, Arguments arguments) {
        if (path == Py.Constant.NONE) {
            return item -> item;
        }
        List<Object> keys = Py.list(Arrays.stream(Printer.str(path).split("\\.", -1))
                .map(part -> part.matches("\\d{1,9}") ? Long.valueOf(part) : part));
        return item -> arguments.evaluation().read(Members.follow(item, keys, arguments.evaluation()));
    }

    /** Takes the arguments {@code case_sensitive} and {@code attribute}. */
    static UnaryOperator<Object> sortKey(Arguments arguments) {
        boolean caseSensitive = arguments.flag("case_sensitive");
        UnaryOperator<Object> attribute = attribute(arguments);
        return item -> foldCase(attribute.apply(item), caseSensitive);
    }

    static Object foldCase(Object key, boolean caseSensitive) {
        return !caseSensitive && key instanceof String text ? text.toLowerCase(Locale.ROOT) : Py.defined(key);
    }

    private static Comparator<Object> order(Arguments arguments) {
        return Comparator.comparing(sortKey(arguments), Py::compare);
    }

    private static Object sort(Object value, Arguments arguments) {
        boolean reverse = arguments.integer("reverse", 0) != 0;
        boolean caseSensitive = arguments.flag("case_sensitive");
        Object attributes = arguments.get("attribute", Py.Constant.NONE);
        List<UnaryOperator<Object>> paths = (attributes instanceof String text
                        ? Arrays.stream(text.split(",", -1))
                        : Stream.of(attributes))
                .map(attribute -> path(attribute, arguments))
                .toList();
        if (value instanceof Map<?, ?> map) {
            arguments.evaluation().keyTypes().requireSortableKeys(map);
        }
        return sorted(
                Py.items(value),
                item -> Py.list(paths.stream().map(path -> foldCase(path.apply(item), caseSensitive))),
                reverse);
    }

    static List<Object> sorted(List<Object> items, UnaryOperator<Object> key, boolean reverse) {
        Comparator<Object> order = reverse ? (a, b) -> Py.compare(b, a) : Py::compare;
        return Py.list(items.stream()
                .map(item -> Map.entry(key.apply(item), item))
                .sorted(Map.Entry.comparingByKey(order))
                .map(Map.Entry::getValue));
    }

    private static Object groupBy(Object value, Arguments arguments) {
        UnaryOperator<Object> attribute = path(arguments.get("attribute"), arguments);
        Map<Object, List<Object>> groups = new TreeMap<>(Py::compare);
        Py.items(value)
                .forEach(item -> groups.computeIfAbsent(foldCase(attribute.apply(item), false), _ -> new ArrayList<>())
                        .add(item));
        return Py.list(groups.values().stream()
                .map(group ->
                        new Py.Tuple(List.of(attribute.apply(group.getFirst()), group), List.of("grouper", "list"))));
    }

    private static Object batch(Object value, Arguments arguments) {
        int size = Math.toIntExact(Py.integer(arguments.get("linecount")));
        if (size < 1) {
            throw JinjaException.unsupported("a batch of less than one item");
        }
        return Py.list(Py.items(value).stream().gather(Gatherers.windowFixed(size)));
    }

    /** As in Jinja, any false input, such as none, has no items. */
    private static Stream<?> lenientItems(Object value) {
        return Py.isTrue(value) ? Py.view(value).stream() : Stream.empty();
    }

    private static Object map(Object value, Arguments arguments) {
        Optional<Object> attribute = arguments.keyword("attribute");
        if (attribute.isEmpty()) {
            String name = arguments.string("filter");
            Plugins.Plugin filter = require(ExternalPlugins.Type.FILTER, name, arguments);
            return Py.list(lenientItems(value).map(bind(filter, arguments)));
        }
        Object fallback = arguments.keyword("default", Py.Constant.NONE);
        return Py.list(lenientItems(value)
                .map(path(arguments.read(attribute.get()), arguments))
                .map(item -> item instanceof Py.Undefined && fallback != Py.Constant.NONE ? fallback : item));
    }

    private static Object select(Object value, UnaryOperator<Object> key, Arguments arguments, boolean keep) {
        String name = arguments.string("", "truthy");
        UnaryOperator<Object> test = bind(require(ExternalPlugins.Type.TEST, name, arguments), arguments);
        return Py.list(lenientItems(value).filter(item -> Py.isTrue(test.apply(key.apply(item))) == keep));
    }

    private static Plugins.Plugin require(ExternalPlugins.Type type, String name, Arguments arguments) {
        return Plugins.require(new ExternalPlugins.Reference(type, name, arguments.span()), arguments.evaluation());
    }

    /** Returns a function that calls the plugin with the remaining arguments. */
    private static UnaryOperator<Object> bind(Plugins.Plugin plugin, Arguments arguments) {
        List<Object> rest = arguments.rest();
        Map<String, Object> keywords = arguments.keywords();
        return item -> arguments.evaluation().read(plugin.apply(item, arguments.with(rest, keywords)));
    }
}
