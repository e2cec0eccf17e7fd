package dev.rappel.ansible.vars;

import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.NameBindings.Known;
import dev.rappel.engine.value.NameBindings.Bound;
import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Everything that an evaluation has read, directly or through other variables, and the secrets that it has registered.
 *
 * @param names the variables that it has looked up, whether or not they were defined
 * @param learned what tasks had stored under each run-time name that it has asked for
 */
record Inputs(Set<String> names, Map<String, Bound> learned, List<Trace.Masking> maskings) {

    Inputs {
        names = Set.copyOf(names);
        learned = Map.copyOf(learned);
        maskings = List.copyOf(maskings);
    }

    /** Whether these values of tasks are still the same. */
    boolean holdIn(NameBindings now) {
        for (Map.Entry<String, Bound> read : learned.entrySet()) {
            if (!isSame(read.getValue(), now.find(read.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /** Equal mappings may differ in their order, and equal numbers in their spelling, so those must be identical. */
    @SuppressWarnings("ReferenceEquality")
    static boolean isSame(Bound one, Bound other) {
        if (one instanceof Known(Value first) && other instanceof Known(Value second)) {
            return first == second
                    || ((first instanceof Value.Text || first instanceof Value.Bool) && first.equals(second));
        }
        return one.equals(other);
    }
}
