package dev.rappel.ansible.vars;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameBindings.Bound;
import dev.rappel.engine.value.NameBindings.Known;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Set;

/**
 * Everything that an evaluation has read, directly or through other variables, and the secrets that it has registered.
 *
 * @param names the variables that it has looked up, whether or not they were defined
 * @param learned what it has asked for of the values that tasks store, in the order in which it first did
 */
record Inputs(Set<String> names, List<Trace.Learned> learned, List<Trace.Masking> maskings) {

    Inputs {
        names = Set.copyOf(names);
        learned = List.copyOf(learned);
        maskings = List.copyOf(maskings);
    }

    /**
     * Whether these values of tasks are still the same. It stops at the first that is not, and so asks for nothing that a
     * new evaluation would not ask for. The planner watches what a task asks for, to tell whether it relies on a prediction.
     */
    boolean holdIn(NameBindings now) {
        for (Trace.Learned read : learned) {
            if (!isSame(read.bound(), now.find(read.name()))) {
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
        return one == other || one.equals(other);
    }
}
