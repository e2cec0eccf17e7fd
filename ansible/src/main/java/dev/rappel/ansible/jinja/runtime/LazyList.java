package dev.rappel.ansible.jinja.runtime;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A list whose items are evaluated on first use. The methods of {@link List} fail on an undefined item, as they do in
 * Ansible's plugins; {@link #select} returns it.
 */
final class LazyList extends AbstractList<Object> {
    private final List<Object> slots;
    private final Optional<Binding> origin;
    private final Evaluation evaluation;

    /** @param slots values, or an {@link Evaluation.Pending} for each item that is still to be evaluated */
    LazyList(List<?> slots, Optional<Binding> origin, Evaluation evaluation) {
        this.slots = new ArrayList<>(slots);
        this.origin = origin;
        this.evaluation = evaluation;
    }

    /** Returns the binding that this list was created from. */
    Optional<Binding> origin() {
        return origin;
    }

    /** Returns the items without evaluating any. */
    List<Object> slots() {
        return Collections.unmodifiableList(slots);
    }

    /** Evaluates an item without reading it. */
    Object select(int index) {
        Object item = evaluation.resolve(slots.get(index));
        slots.set(index, item);
        return item;
    }

    /** Reads an item, which may be undefined. */
    Object peek(int index) {
        return evaluation.read(select(index));
    }

    @Override
    public Object get(int index) {
        return Py.defined(peek(index));
    }

    @Override
    public int size() {
        return slots.size();
    }

    @Override
    public void add(int index, Object item) {
        slots.add(index, item);
    }

    @Override
    public Object remove(int index) {
        Object item = get(index);
        slots.remove(index);
        return item;
    }
}
