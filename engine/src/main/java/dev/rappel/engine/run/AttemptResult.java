package dev.rappel.engine.run;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** The result of one try of a turn. */
sealed interface AttemptResult {
    /**
     * @param result what {@code register} gets
     * @param facts what it published and set, by name
     * @param begun the change that this try made; empty where there was nothing to do
     */
    record Well(
            Value.Fields result,
            boolean changed,
            Value.Fields facts,
            Optional<Module.Message> message,
            Optional<StartedChange> begun)
            implements AttemptResult {}

    /**
     * @param again whether another try may have more luck; never where a guard said no
     */
    record Failed(Failure failure, boolean again) implements AttemptResult {}

    /** Nothing was done: the change interrupts a cluster member and must wait for its turn. */
    record Deferred() implements AttemptResult {}
}
