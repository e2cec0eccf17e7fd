package dev.rappel.ansible.jinja.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A running {@code for} loop. As in Jinja, it looks ahead only as far as the attributes of {@code loop} require. */
public final class Loop {
    private final List<?> source;
    private final Predicate<Object> filter;
    private final List<Object> accepted = new ArrayList<>();
    private int consumed;
    private int index = -1;

    /** @param source a live view, because the body may append to the list */
    public Loop(List<?> source, Predicate<Object> filter) {
        this.source = source;
        this.filter = filter;
    }

    /** Moves to the next item, if there is one. */
    public boolean advance() {
        return has(++index);
    }

    public Object current() {
        return accepted.get(index);
    }

    public boolean isEmpty() {
        return accepted.isEmpty();
    }

    Object attribute(String name) {
        return switch (name) {
            case "index" -> index + 1L;
            case "index0" -> (long) index;
            case "revindex" -> length() - index;
            case "revindex0" -> length() - index - 1;
            case "length" -> length();
            case "first" -> index == 0;
            case "last" -> !has(index + 1);
            case "previtem" -> index == 0 ? new Py.Undefined(name) : accepted.get(index - 1);
            case "nextitem" -> has(index + 1) ? accepted.get(index + 1) : new Py.Undefined(name);
            case "cycle" -> (Py.Callable) this::cycle;
            default -> throw JinjaException.unsupported("`loop." + name + "`");
        };
    }

    private Object cycle(Arguments arguments) {
        List<Object> values = arguments.rest();
        if (values.isEmpty()) {
            throw JinjaException.badValue("`loop.cycle` needs at least one value");
        }
        return values.get(index % values.size());
    }

    private long length() {
        has(Integer.MAX_VALUE);
        return accepted.size();
    }

    private boolean has(int position) {
        while (accepted.size() <= position && consumed < source.size()) {
            Object item = source.get(consumed++);
            if (filter.test(item)) {
                accepted.add(item);
            }
        }
        return position < accepted.size();
    }
}
