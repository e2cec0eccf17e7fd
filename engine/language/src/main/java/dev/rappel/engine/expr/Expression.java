package dev.rappel.engine.expr;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/** A compiled expression in the language of a front end. Implementations are immutable and thread-safe. */
public interface Expression {

    /** Returns the source text. */
    String text();

    SourceSpan span();

    /** Returns the variables that the expression references. */
    SequencedSet<String> names();

    EvaluationResult evaluate(NameBindings bindings);

    /**
     * Returns the values that the expression reads, by their full path where possible: {@code health.voters} rather
     * than all of {@code health}. Unknown values are omitted.
     */
    SequencedMap<String, Value> read(NameBindings bindings);

    /**
     * Whether the expression may read the given field of a variable.
     *
     * @param path the field path below the variable, with {@code *} for any list element
     */
    boolean selects(String name, String... path);

    /** Returns the variables for which {@link #selects} may be true. */
    default Set<String> selectable() {
        return names();
    }
}
