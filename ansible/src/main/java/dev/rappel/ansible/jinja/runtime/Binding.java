package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The value of a variable or a template. As in Ansible, the elements of a container are evaluated on first use. */
public sealed interface Binding {

    /** A value that is not templated again. */
    record Known(Value value) implements Binding {}

    /** A value that is known once an earlier task has set this variable. */
    record Unknown(String name) implements Binding {}

    /** An undefined value, which {@code default} and {@code is defined} accept. */
    record Undefined(String name) implements Binding {}

    /** The value {@code omit}. */
    record Omitted() implements Binding {}

    record Failed(Diagnostic diagnostic) implements Binding {}

    /**
     * The result of a false inline {@code if} without {@code else}. Another template can read it, but it cannot be stored.
     *
     * @param diagnostic the error of an attempt to store it
     */
    record NoElse(Diagnostic diagnostic) implements Binding {}

    /**
     * A mapping whose entries are evaluated on demand.
     *
     * @param entries returns {@link Undefined} for a missing key
     * @param keys is called only to iterate over the mapping
     */
    record Mapping(Function<String, Binding> entries, Supplier<List<String>> keys) implements Binding {}

    /** The keys of a {@link Mapping} without undefined entries. Telling that one is missing then needs no list. */
    interface DefinedKeys extends Supplier<List<String>> {}

    /** A list whose elements are evaluated on demand. */
    record Sequence(List<Supplier<Binding>> items) implements Binding {}

    /** Evaluates all elements and drops omitted ones. Returns the first element without a value, if there is one. */
    default Binding force() {
        if (this instanceof Mapping(var entries, var keys)) {
            SequencedMap<String, Value> fields = new LinkedHashMap<>();
            for (String key : keys.get()) {
                Binding field = entries.apply(key).force();
                if (field instanceof Known(Value value)) {
                    fields.put(key, value);
                } else if (!(field instanceof Omitted)) {
                    return field;
                }
            }
            return new Known(new Value.MapValue(fields));
        }
        if (this instanceof Sequence(var items)) {
            List<Value> values = new ArrayList<>();
            for (Supplier<Binding> supplier : items) {
                Binding item = supplier.get().force();
                if (item instanceof Known(Value value)) {
                    values.add(value);
                } else if (!(item instanceof Omitted)) {
                    return item;
                }
            }
            return new Known(new Value.ListValue(values));
        }
        return this instanceof NoElse(Diagnostic error) ? new Failed(error) : this;
    }
}
