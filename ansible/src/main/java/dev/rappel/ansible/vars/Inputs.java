package dev.rappel.ansible.vars;

import dev.rappel.engine.value.NameBindings.Bound;
import dev.rappel.engine.value.NameBindings.Known;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Set;

/**
 * Everything that an evaluation has read, directly or through other variables, and the secrets that it has registered.
 *
 * @param names the variables that it has looked up, whether or not they were defined
 * @param reads what it has asked for of the values that tasks store, in the order in which it first did
 */
record Inputs(Set<String> names, List<Read> reads, List<Trace.Masking> maskings, boolean hasTemplate) implements Read {

    Inputs {
        names = Set.copyOf(names);
        reads = List.copyOf(reads);
        maskings = List.copyOf(maskings);
    }

    /** Equal mappings may differ in their order, and equal numbers in their spelling, so those must be identical. */
    @SuppressWarnings("ReferenceEquality")
    static boolean isSame(Bound one, Bound other) {
        if (one instanceof Known(Value first) && other instanceof Known(Value second)) {
            return first == second
                    || ((first instanceof Value.Text || first instanceof Value.Bool) && first.equals(second));
        }
        return one == other || one.equals(other);
    }
}
