package dev.rappel.ansible.jinja.runtime;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A dictionary whose keys are listed, and whose values are evaluated, on first use. The methods of {@link Map} fail on
 * an undefined value, as they do in Ansible's plugins; {@link #select} returns it.
 */
final class LazyDict extends AbstractMap<Object, Object> {
    private final Optional<Binding> origin;
    private final Evaluation evaluation;
    private Map<Object, Object> slots;

    /** The source of the entries, until its keys have been listed. */
    private Binding.@Nullable Mapping unlisted;

    LazyDict(Map<?, ?> entries, Evaluation evaluation) {
        this.slots = new LinkedHashMap<>(entries);
        this.origin = Optional.empty();
        this.evaluation = evaluation;
    }

    LazyDict(Binding.Mapping source, Binding origin, Evaluation evaluation) {
        this.slots = new LinkedHashMap<>();
        this.unlisted = source;
        this.origin = Optional.of(origin);
        this.evaluation = evaluation;
    }

    /** Returns the binding that this dictionary was created from. */
    Optional<Binding> origin() {
        return origin;
    }

    /** Returns the entries seen so far, without listing or evaluating any. */
    Map<Object, Object> visited() {
        return Collections.unmodifiableMap(slots);
    }

    /** Returns all entries without evaluating any. */
    Map<Object, Object> slots() {
        Binding.Mapping source = unlisted;
        if (source != null) {
            Map<Object, Object> listed = new LinkedHashMap<>();
            for (String key : source.keys().get()) {
                evaluation.keyTypes().noteExternal(key);
                listed.put(
                        key,
                        slots.getOrDefault(
                                key,
                                new Evaluation.Pending(() -> source.entries().apply(key))));
            }
            slots = listed;
            unlisted = null;
        }
        return slots;
    }

    /** Evaluates an entry without reading it. A missing entry is undefined. */
    Object select(Object key) {
        Object slot = slots.get(key);
        if (slot == null && unlisted != null && key instanceof String name) {
            slot = evaluation.select(unlisted.entries().apply(name));
        }
        if (slot == null) {
            return new Py.Undefined(Printer.str(key));
        }
        Object value = evaluation.resolve(slot);
        if (!(value instanceof Py.Undefined)) {
            slots.put(key, value);
        }
        return value;
    }

    @Override
    public boolean containsKey(Object key) {
        if (unlisted != null && key instanceof String name && !slots.containsKey(key)) {
            // The list of keys cannot tell whether an earlier task will add this one.
            Binding entry = unlisted.entries().apply(name);
            if (entry instanceof Binding.Unknown) {
                throw new Evaluation.Abort(entry);
            }
            return !(entry instanceof Binding.Undefined)
                    || (!(unlisted.keys() instanceof Binding.DefinedKeys) && slots().containsKey(key));
        }
        return slots.containsKey(key);
    }

    @Override
    public @Nullable Object get(Object key) {
        Object value = select(key);
        return value instanceof Py.Undefined && !containsKey(key) ? null : Py.defined(evaluation.read(value));
    }

    @Override
    public Set<Object> keySet() {
        return slots().keySet();
    }

    @Override
    public int size() {
        return slots().size();
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
        Map<Object, Object> entries = new LinkedHashMap<>();
        List.copyOf(keySet()).forEach(key -> entries.put(key, Py.defined(evaluation.read(select(key)))));
        return Collections.unmodifiableMap(entries).entrySet();
    }

    /** Does not evaluate the replaced value, and so always returns null. */
    @Override
    public @Nullable Object put(Object key, Object value) {
        slots().put(key, value);
        return null;
    }

    @Override
    public @Nullable Object remove(Object key) {
        Object value = get(key);
        slots().remove(key);
        return value;
    }
}
