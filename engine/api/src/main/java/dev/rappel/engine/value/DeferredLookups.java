package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the lookups that may have effects, such as Ansible's {@code pipe}, for one task on one host. {@link NameBindings}
 * have one only while a run executes that task; everywhere else, the value of such a lookup is unknown.
 */
public interface DeferredLookups {
    /** Starts the name under which the value of a lookup is unknown. No variable has such a name. */
    String NAME_PREFIX = "the lookup ";

    /**
     * One use of a lookup, however often the engine evaluates it.
     *
     * @param site distinguishes the uses that have the same {@code call}; compared only within this process
     * @param call the plugin, its arguments and the loop item, in a form that is the same in a resumed run
     */
    record Use(Object site, String call) {}

    /**
     * @param storable whether the value may be kept in a private file for a resumed run
     * @param ifReplaced present for a generated secret: the error of a resumed run that obtains another one
     */
    record Returned(EvaluationResult result, boolean storable, Optional<Diagnostic> ifReplaced) {
        public Returned(EvaluationResult result, boolean storable) {
            this(result, storable, Optional.empty());
        }
    }

    /** Returns the host whose task this is. */
    String host();

    /** Returns the result of a use, and runs the lookup if there is none yet; empty if it may not run. */
    Optional<EvaluationResult> once(Use use, Supplier<Returned> lookup);
}
