package dev.rappel.ansible.jinja;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Filters for dictionaries. */
final class DictFilters {
    private DictFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("dict2items", (value, arguments) -> {
            String keyName = arguments.string("key_name", "key");
            String valueName = arguments.string("value_name", "value");
            return Py.list(Py.dict(value).entrySet().stream().map(entry -> {
                Map<Object, Object> item = new LinkedHashMap<>();
                item.put(keyName, entry.getKey());
                item.put(valueName, entry.getValue());
                return item;
            }));
        });
        filters.put("items2dict", (value, arguments) -> {
            String keyName = arguments.string("key_name", "key");
            String valueName = arguments.string("value_name", "value");
            Map<Object, Object> result = new LinkedHashMap<>();
            Py.items(value).forEach(item -> result.put(Py.key(field(item, keyName)), field(item, valueName)));
            return result;
        });
        filters.put("dictsort", (value, arguments) -> {
            UnaryOperator<Object> key = ListFilters.sortKey(
                    new Arguments(List.of(arguments.flag("case_sensitive"), 0L), Map.of(), arguments.evaluation()));
            return Py.list(Py.pairs(value).stream().sorted(Comparator.comparing(key, Py::compare)));
        });
        filters.put("combine", (value, arguments) -> {
            boolean recursive = arguments.keywordFlag("recursive");
            return Stream.concat(Stream.of(value), arguments.rest().stream())
                    .flatMap(term -> term instanceof List ? Py.items(term).stream() : Stream.of(term))
                    .reduce(new LinkedHashMap<>(), (left, right) -> merge(left, right, recursive));
        });
        filters.put("extract", (value, arguments) -> {
            Object result = Members.find(arguments.get("container"), value, false, arguments.evaluation());
            Object more = arguments.get("morekeys", List.of());
            for (Object key : more instanceof List ? Py.items(more) : List.of(more)) {
                result = Members.find(result, key, false, arguments.evaluation());
            }
            return result;
        });
    }

    private static Object field(Object item, String name) {
        return Py.defined(Py.dict(item).getOrDefault(name, new Py.Undefined(name)));
    }

    private static Object merge(Object left, Object right, boolean recursive) {
        Map<Object, Object> result = Py.dict(left);
        Py.dict(right)
                .forEach((key, value) -> result.merge(
                        key,
                        value,
                        (old, given) -> recursive && old instanceof Map && given instanceof Map
                                ? merge(old, given, true)
                                : given));
        return result;
    }
}
