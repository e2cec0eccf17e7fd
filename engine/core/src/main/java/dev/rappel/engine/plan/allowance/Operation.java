package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import java.util.Set;

/** What an act does to its subject. Unlike {@link Act.Kind}, it sets apart the changes that can destroy an edit. */
public enum Operation {
    CREATE,
    /** A change that leaves the content of files alone, such as a new mode or a start. */
    CHANGE,
    /** Replaces the content of an existing file. */
    OVERWRITE,
    REMOVE,
    INTERRUPT;

    /** The operations that neither replace nor remove anything. */
    public static final Set<Operation> NON_DESTRUCTIVE = Set.of(CREATE, CHANGE, INTERRUPT);

    /** @throws IllegalArgumentException if the act does not modify the host */
    public static Operation of(Act act) {
        return switch (act.kind()) {
            case CREATE -> CREATE;
            case CHANGE ->
                act.difference().isPresent() || act.steps().stream().anyMatch(Step.Put.class::isInstance)
                        ? OVERWRITE
                        : CHANGE;
            case REMOVE -> REMOVE;
            case INTERRUPT -> INTERRUPT;
            case CHECK, ASK -> throw new IllegalArgumentException("not a change: " + act.line());
        };
    }
}
