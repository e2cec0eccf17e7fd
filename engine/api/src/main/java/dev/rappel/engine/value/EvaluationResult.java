package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import java.util.Collections;
import java.util.SequencedSet;
import java.util.TreeSet;

/** The result of evaluating an expression or a template. */
public sealed interface EvaluationResult {
    record Known(Value value) implements EvaluationResult {}

    /**
     * The result depends on values that are not yet known.
     *
     * @param names the unknown variables, sorted
     */
    record Unknown(SequencedSet<String> names) implements EvaluationResult {
        public Unknown {
            names = Collections.unmodifiableSequencedSet(new TreeSet<>(names));
        }
    }

    /** Evaluation failed, for example on a missing key or a division by zero. */
    record Failed(Diagnostic diagnostic) implements EvaluationResult {}
}
