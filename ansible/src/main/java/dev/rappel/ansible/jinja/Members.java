package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Attributes, items and slices. Only the members listed here exist; nothing uses reflection. */
final class Members {
    record Loop(List<Object> items, int index) {}

    static final class Namespace {
        final Map<Object, Object> attributes;

        Namespace(Map<Object, Object> attributes) {
            this.attributes = attributes;
        }
    }

    private Members() {}

    /** Looks up {@code owner.key}, which prefers a method, or {@code owner[key]}, which prefers an item. */
    static Object find(Object selected, Object key, boolean attribute, Evaluation evaluation) {
        Object owner = evaluation.reveal(selected);
        if (owner instanceof Py.Undefined) {
            return owner;
        }
        if (key instanceof Py.Undefined) {
            return key;
        }
        String name = Printer.str(Py.key(key));
        boolean lenient = evaluation.isLenient();
        Object item = switch (owner) {
            case Value.MapValue map -> map.fields().get(lenient ? name : key);
            case Map<?, ?> map -> map.get(key);
            case Value.ListValue list ->
                index(list.items(), lenient && name.matches("\\d{1,6}") ? Long.valueOf(name) : key);
            case List<?> list -> index(list, key);
            case Namespace namespace -> namespace.attributes.get(key);
            case Loop loop -> loop(loop, name);
case Binding.Mapping mapping -> Evaluation.unwrap(mapping.entries().apply(name));
case Binding.Sequence _ -> index(Py.items(evaluation.read(owner)), key);
            case Py.View _ -> throw JinjaException.unsupported("indexing a range or a dictionary view");
            default -> evaluation.read(owner) instanceof String text ? index(Py.items(text), key) : null;
        };
        boolean missing = item == null || item instanceof Py.Undefined;
        if ((missing || (attribute && !lenient)) && Methods.exists(owner, name)) {
            return (Py.Callable) arguments -> Methods.call(evaluation.read(owner), name, arguments);
        }
        return item == null ? new Py.Undefined(name) : item;
    }

    private static Object index(List<?> items, Object key) {
        if (key instanceof Long index && index >= -items.size() && index < items.size()) {
            return items.get(Math.floorMod(index, items.size()));
        }
        return new Py.Undefined(Printer.str(key));
    }

    private static Object loop(Loop loop, String name) {
        long index = loop.index();
        long length = loop.items().size();
        return switch (name) {
            case "index" -> index + 1;
            case "index0" -> index;
            case "revindex" -> length - index;
            case "revindex0" -> length - index - 1;
            case "length" -> length;
            case "first" -> index == 0;
            case "last" -> index == length - 1;
            case "previtem" -> index == 0 ? new Py.Undefined(name) : index(loop.items(), index - 1);
            case "nextitem" -> index(loop.items(), index + 1);
            default -> throw JinjaException.unsupported("`loop." + name + "`");
        };
    }

    static Object slice(Object owner, List<Object> bounds) {
        if (!(owner instanceof String || owner instanceof List)) {
            throw Py.expected("a string or a list", owner);
        }
        List<Object> items = Py.items(owner);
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
