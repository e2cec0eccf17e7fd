package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.DictFilters;
import dev.rappel.ansible.jinja.filter.ListFilters;
import dev.rappel.ansible.jinja.filter.ScalarFilters;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lookups that rearrange their terms. */
final class ListLookups {
    private ListLookups() {}

    static void register(Map<String, Lookups.Lookup> lookups) {
        lookups.put("list", (terms, _) -> terms);
        lookups.put("items", (terms, _) -> spread(terms));
        lookups.put("indexed_items", (terms, _) -> {
            List<Object> items = spread(terms);
            return Py.list(
                    IntStream.range(0, items.size()).mapToObj(i -> new Py.Tuple(List.of((long) i, items.get(i)))));
        });
        lookups.put(
                "dict",
                (terms, _) ->
                        Py.list(terms.stream().flatMap(term -> DictFilters.toItems(term, "key", "value").stream())));
        lookups.put("nested", (terms, _) -> nested(requireSome(terms)));
        lookups.put(
                "together",
                (terms, _) -> Py.list(ListFilters.zip(requireSome(terms), Optional.of(Py.Constant.NONE)).stream()
                        .map(ListLookups::spread)));
        lookups.put("subelements", (terms, _) -> subelements(terms));
        for (String name : List.of("flattened", "community.general.flattened")) {
            lookups.put(name, (terms, _) -> flattened(terms));
        }
    }

    /** Replaces each list among the items by its elements. */
    private static List<Object> spread(Object items) {
        return Py.list(Py.items(items).stream()
                .flatMap(item ->
                        item instanceof List<?> list && !(item instanceof Py.Range) ? list.stream() : Stream.of(item)));
    }

    private static List<Object> requireSome(List<Object> terms) {
        if (terms.isEmpty()) {
            throw JinjaException.badValue("the lookup needs at least one list");
        }
        return terms;
    }

    /** Each step of the product flattens one more level of the earlier items. */
    private static List<Object> nested(List<Object> terms) {
        List<Object> rows = Py.items(terms.getFirst());
        for (Object term : terms.subList(1, terms.size())) {
            rows = Py.list(ListFilters.product(List.of(rows, term)).stream().map(ListLookups::spread));
        }
        return Py.list(rows.stream().map(ListLookups::spread));
    }

    /** A list ends at the word {@code None} or {@code null}, even one that is wrapped in lists of its own. */
    private static List<Object> flattened(List<Object> terms) {
        List<Object> flat = new ArrayList<>();
        for (Object term : terms) {
            Object item = term;
            while (item instanceof List<?> list && list.size() == 1) {
                item = list.getFirst();
            }
            if (item instanceof String text && (text.equals("None") || text.equals("null"))) {
                break;
            }
            flat.addAll(
                    item instanceof List
                            ? flattened(Py.items(item))
                            : List.of(item instanceof String text ? text.strip() : item));
        }
        return flat;
    }

    private static List<Object> subelements(List<Object> terms) {
        if (terms.size() < 2 || terms.size() > 3) {
            throw JinjaException.badValue("`subelements` takes a list, a key and optional flags");
        }
        Object parents = terms.getFirst();
        List<String> path = List.of(Py.string(terms.get(1)).split("\\.", -1));
        boolean skipMissing = terms.size() == 3
                && Py.entry(terms.get(2), "skip_missing")
                        .filter(ScalarFilters::isYes)
                        .isPresent();
        List<Object> pairs = new ArrayList<>();
        if (parents instanceof Map && isSkipped(parents)) {
            return pairs;
        }
        for (Object parent : DictFilters.members(parents)) {
            if (!isSkipped(parent)) {
                Map<Object, Object> rest = Py.dict(parent);
                detach(rest, path, skipMissing).forEach(child -> pairs.add(new Py.Tuple(List.of(rest, child))));
            }
        }
        return pairs;
    }

    private static boolean isSkipped(Object result) {
        return !Py.entry(result, "skipped").orElse(false).equals(false);
    }

    /** Removes the list at this path and returns it; the loop's items do not contain it. */
    private static List<Object> detach(Map<Object, Object> owner, List<String> path, boolean skipMissing) {
        String key = path.getFirst();
        Object value = owner.get(key);
        if (path.size() > 1 && value instanceof Map) {
            Map<Object, Object> copy = Py.dict(value);
            owner.put(key, copy);
            return detach(copy, path.subList(1, path.size()), skipMissing);
        }
        if (path.size() == 1 && value != null) {
            if (!(value instanceof List)) {
                throw Py.expected("a list at `" + key + "`", value);
            }
            owner.remove(key);
            return Py.items(value);
        }
        if (!skipMissing) {
            throw JinjaException.badValue("an item has no `" + String.join(".", path) + "`");
        }
        return path.size() == 1 ? List.of() : detach(owner, path.subList(1, path.size()), true);
    }
}
