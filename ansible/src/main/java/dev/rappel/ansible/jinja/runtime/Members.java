package dev.rappel.ansible.jinja.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Attributes, items and slices. Only the members listed here exist; nothing uses reflection. */
public final class Members {
    public static final class Namespace {
        public final Map<Object, Object> attributes;

        public Namespace(Map<Object, Object> attributes) {
            this.attributes = attributes;
        }
    }

    private Members() {}

    /** Looks up {@code owner.key}, which prefers a method, or {@code owner[key]}, which prefers an item. */
    public static Object find(Object selected, Object key, boolean attribute, Evaluation evaluation) {
        Object owner = evaluation.reveal(selected);
        if (owner instanceof Py.Undefined) {
            return owner;
        }
        if (key == Py.Constant.OMIT) {
            return new Py.Undefined("omit"); // As in `table[answer | default(omit)]`.
        }
        String name = Printer.str(Py.key(key));
        boolean isMethod = key instanceof String && Methods.exists(owner, name);
        Py.Callable method = arguments -> Methods.call(evaluation.read(owner), name, arguments);
        if (isMethod && attribute && !evaluation.isLenient()) {
            return method;
        }
        Object item = item(owner, evaluation.isLenient() ? lenientKey(owner, key) : key, evaluation);
        return isMethod && item instanceof Py.Undefined ? method : item;
    }

    public static Object follow(Object owner, List<Object> keys, Evaluation evaluation) {
        Object value = owner;
        for (Object key : keys) {
            value = find(value, key, false, evaluation);
        }
        return value;
    }

    /** In connection variables, a number and its text select the same item. */
    private static Object lenientKey(Object owner, Object key) {
        String name = Printer.str(key);
        if (owner instanceof LazyDict dict && dict.origin().isPresent()) {
            return name;
        }
        return owner instanceof List && name.matches("\\d{1,6}") ? Long.valueOf(name) : key;
    }

    private static Object item(Object owner, Object key, Evaluation evaluation) {
        Py.Undefined missing = new Py.Undefined(Printer.str(key));
        Object item = switch (owner) {
            case LazyDict dict -> dict.select(KeyTypes.forLookup(dict, key));
            case Map<?, ?> map -> map.get(KeyTypes.forLookup(map, key));
            case LazyList list -> index(list.size(), key).map(list::select).orElse(missing);
            case Py.Tuple tuple
            when tuple.names.contains(missing.name()) -> tuple.get(tuple.names.indexOf(missing.name()));
            case List<?> list -> index(list.size(), key).<Object>map(list::get).orElse(missing);
            case Namespace namespace -> namespace.attributes.get(key);
            case ExternalObject object -> object.member(missing.name());
            case Loop loop -> loop.attribute(missing.name());
            default -> evaluation.read(owner) instanceof String text ? item(Py.items(text), key, evaluation) : missing;
        };
        return item == null ? missing : item;
    }

    /** Resolves an index that may count from the end. */
    static Optional<Integer> index(int size, Object key) {
        return key instanceof Long index && index >= -size && index < size
                ? Optional.of(Math.floorMod(index, size))
                : Optional.empty();
    }

    public static Object slice(Object owner, List<Object> bounds) {
        if (owner instanceof Py.Undefined) {
            return owner;
        }
        if (!(owner instanceof String || owner instanceof List)) {
            throw Py.expected("a string or a list", owner);
        }
        List<?> items = Py.view(owner);
        int step =
                bounds.size() < 3 || bounds.get(2) == Py.Constant.NONE ? 1 : Math.toIntExact(Py.integer(bounds.get(2)));
        if (step == 0) {
            throw JinjaException.badValue("the step of a slice cannot be zero");
        }
        int size = items.size();
        long end = bound(bounds.get(1), size, step, step > 0 ? size : -1);
        List<Object> slice = new ArrayList<>();
        for (long i = bound(bounds.get(0), size, step, step > 0 ? 0 : size - 1);
                step > 0 ? i < end : i > end;
                i += step) {
            slice.add(items.get((int) i));
        }
        if (owner instanceof String) {
            return Strings.join("", slice);
        }
        if (owner instanceof Py.Range) {
            return new Py.Range(slice);
        }
        return owner instanceof Py.Tuple ? new Py.Tuple(slice) : slice;
    }

    private static long bound(Object given, int size, int step, int fallback) {
        if (given == Py.Constant.NONE) {
            return fallback;
        }
        long index = Py.integer(given);
        return Math.clamp(index < 0 ? index + size : index, step > 0 ? 0 : -1, step > 0 ? size : size - 1);
    }
}
