package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Functions;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Filters for dictionaries. */
public final class DictFilters {
    private static final List<String> LIST_MERGES =
            List.of("replace", "keep", "append", "prepend", "append_rp", "prepend_rp");

    private DictFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put("items", (value, _) -> Py.pairs(value));
        filters.put(
                "dict2items",
                (value, arguments) ->
                        toItems(value, arguments.string("key_name", "key"), arguments.string("value_name", "value")));
        filters.put("items2dict", (value, arguments) -> {
            String keyName = arguments.string("key_name", "key");
            String valueName = arguments.string("value_name", "value");
            Map<Object, Object> result = new LinkedHashMap<>();
            Py.items(value).forEach(item -> result.put(Py.key(field(item, keyName)), field(item, valueName)));
            return result;
        });
        filters.put(
                "community.general.dict",
                (value, arguments) -> Functions.dict(arguments.with(List.of(value), Map.of())));
        filters.put("dictsort", DictFilters::sort);
        filters.put("rekey_on_member", DictFilters::rekey);
        filters.put("combine", DictFilters::combine);
        filters.put("subelements", DictFilters::subelements);
        filters.put("extract", (value, arguments) -> {
            Object entry = Members.find(arguments.get("container"), value, false, arguments.evaluation());
            Object more = arguments.get("morekeys", Py.Constant.NONE);
            return more == Py.Constant.NONE
                    ? entry
                    : Members.follow(
                            entry, more instanceof List ? Py.items(more) : List.of(more), arguments.evaluation());
        });
    }

    public static List<Object> toItems(Object dict, String keyName, String valueName) {
        return Py.list(Py.dict(dict).entrySet().stream().map(entry -> {
            Map<Object, Object> item = new LinkedHashMap<>();
            item.put(keyName, entry.getKey());
            item.put(valueName, entry.getValue());
            return item;
        }));
    }

    private static Object field(Object item, Object key) {
        return Py.entry(item, key)
                .orElseThrow(() -> JinjaException.badValue("an item has no key " + Printer.repr(key)));
    }

    private static Object sort(Object value, Arguments arguments) {
        boolean caseSensitive = arguments.flag("case_sensitive");
        int position = List.of("key", "value").indexOf(arguments.string("by", "key"));
        if (position < 0) {
            throw JinjaException.badValue("`by` must be key or value");
        }
        if (position == 0) {
            arguments.evaluation().keyTypes().requireSortableKeys(Py.dict(value));
        }
        return ListFilters.sorted(
                Py.pairs(value),
                pair -> ListFilters.foldCase(Py.pair(pair).get(position), caseSensitive),
                arguments.flag("reverse"));
    }

    private static Object rekey(Object value, Arguments arguments) {
        Object key = arguments.get("key");
        String duplicates = arguments.string("duplicates", "error");
        boolean overwrite = duplicates.equals("overwrite");
        if (!overwrite && !duplicates.equals("error")) {
            throw JinjaException.badValue("`duplicates` must be error or overwrite");
        }
        Map<Object, Object> result = new LinkedHashMap<>();
        for (Object item : members(value)) {
            if (result.put(Py.key(field(item, key)), item) != null && !overwrite) {
                throw JinjaException.badValue("two items have the same " + Printer.repr(key));
            }
        }
        return result;
    }

    /** Returns the values of a dictionary or the items of a list. */
    public static Collection<?> members(Object container) {
        return container instanceof Map<?, ?> map ? map.values() : Py.items(container);
    }

    private static Object subelements(Object value, Arguments arguments) {
        Object keys = arguments.get("subelements");
        List<?> path = keys instanceof String text ? List.of(text.split("\\.", -1)) : Py.items(keys);
        boolean skipMissing = arguments.flag("skip_missing");
        List<Object> pairs = new ArrayList<>();
        for (Object parent : members(value)) {
            Optional<Object> children = Optional.of(parent);
            for (Object key : path) {
                children =
                        children.flatMap(owner -> skipMissing ? Py.entry(owner, key) : Optional.of(field(owner, key)));
            }
            if (!(children.orElse(List.of()) instanceof List<?> list)) {
                throw Py.expected("a list of subelements", children.orElseThrow());
            }
            list.forEach(child -> pairs.add(new Py.Tuple(List.of(parent, child))));
        }
        return pairs;
    }

    /** Merges from right to left, which matters for lists and for values of different types. */
    private static Object combine(Object value, Arguments arguments) {
        boolean recursive = arguments.keywordFlag("recursive");
        String listMerge = Py.string(arguments.keyword("list_merge", "replace"));
        if (!LIST_MERGES.contains(listMerge)) {
            throw JinjaException.badValue("`list_merge` must be one of " + String.join(", ", LIST_MERGES));
        }
        return ListFilters.flatten(ListFilters.operands(value, arguments), 1, true).reversed().stream()
                .reduce((right, left) -> merge(left, right, recursive, listMerge))
                .orElse(Map.of());
    }

    private static Object merge(Object left, Object right, boolean recursive, String listMerge) {
        Map<Object, Object> result = Py.dict(left);
        Map<Object, Object> overrides = Py.dict(right);
        if (Py.areEqual(result, overrides)) {
            return overrides;
        }
        overrides.forEach((key, value) -> result.merge(key, value, (old, given) -> {
            if (recursive && old instanceof Map && given instanceof Map) {
                return merge(old, given, true, listMerge);
            }
            return old instanceof List && given instanceof List ? mergeLists(old, given, listMerge) : given;
        }));
        return result;
    }

    private static Object mergeLists(Object old, Object given, String mode) {
        if (mode.equals("replace") || mode.equals("keep")) {
            return mode.equals("keep") ? old : given;
        }
        Stream<Object> kept = Py.items(old).stream().filter(item -> !mode.endsWith("_rp") || !Py.contains(given, item));
        Stream<Object> added = Py.items(given).stream();
        return Py.list(mode.startsWith("append") ? Stream.concat(kept, added) : Stream.concat(added, kept));
    }
}
