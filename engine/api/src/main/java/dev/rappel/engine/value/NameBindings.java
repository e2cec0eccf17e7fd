package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The current values of a {@link NameScope}'s variables on one host. During planning, a variable
 * may be unknown because the task that sets it has not run.
 */
@FunctionalInterface
public interface NameBindings {
    Bound find(String name);

    /** Returns the error that leaves a variable {@link Unknown}; empty if it only waits for a task. */
    default Optional<Diagnostic> error(String name) {
        return Optional.empty();
    }

    /** Returns the lookups that may run; empty unless a run is executing the task that these bindings are for. */
    default Optional<DeferredLookups> lookups() {
        return Optional.empty();
    }

    default NameBindings withLookups(DeferredLookups lookups) {
        return new BindingsWithLookups(this, Optional.of(lookups));
    }

    /** The state of a variable, which is known, unknown or undefined. */
    sealed interface Bound {}

    record Known(Value value) implements Bound {}

    /** The value will be available once a task has run. */
    record Unknown() implements Bound {}

    /** The variable is undefined. */
    record Absent() implements Bound {}

    static NameBindings of(Map<String, ? extends Value> values) {
        Map<String, Bound> bounds = new LinkedHashMap<>();
        values.forEach((name, value) -> bounds.put(name, new Known(value)));
        return name -> bounds.getOrDefault(name, new Absent());
    }

    /** Returns bindings with one variable added or overridden. */
    default NameBindings with(String name, Value value) {
        Bound known = new Known(value);
        return new BindingsWithLookups(asked -> asked.equals(name) ? known : find(asked), lookups());
    }

    /** Returns bindings in which the given variables are unknown. */
    default NameBindings withUnknown(Set<String> names) {
        if (names.isEmpty()) {
            return this;
        }
        Set<String> later = Set.copyOf(names);
        return new BindingsWithLookups(
                asked -> later.contains(Qualified.parse(asked).name()) ? new Unknown() : find(asked), lookups());
    }

    /** Returns the values that tasks have set on another host, if these bindings hold such values. */
    default NameBindings ofHost(String host) {
        return name -> find(Qualified.SEPARATOR + host + Qualified.SEPARATOR + name);
    }

    /** A name that {@link #ofHost} may have qualified with a host. */
    record Qualified(Optional<String> host, String name) {
        private static final char SEPARATOR = '\0';

        public static Qualified parse(String text) {
            // The leading separator spares a search of each plain name, of which a large plan parses millions.
            if (text.isEmpty() || text.charAt(0) != SEPARATOR) {
                return new Qualified(Optional.empty(), text);
            }
            int at = text.indexOf(SEPARATOR, 1);
            return new Qualified(Optional.of(text.substring(1, at)), text.substring(at + 1));
        }
    }
}
