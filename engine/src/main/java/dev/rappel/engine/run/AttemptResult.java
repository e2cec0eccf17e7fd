package dev.rappel.engine.run;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** The result of one attempt at a task iteration. */
sealed interface AttemptResult {
    /**
     * @param result the value for {@code register}
     * @param facts the facts and variables that the attempt set
     * @param begun the change that the attempt made; empty if there was nothing to do
     */
    record Succeeded(
            Value.MapValue result,
            boolean changed,
            Value.MapValue facts,
            Optional<Module.Message> message,
            Optional<StartedChange> begun)
            implements AttemptResult {}

    /**
     * @param retryable whether a retry may succeed; never true after a guard's denial
     */
    record Failed(Failure failure, boolean retryable) implements AttemptResult {}

    /**
     * The attempt was postponed because it would interrupt a cluster member. The host is queued and has not been
     * changed.
     */
    record Deferred() implements AttemptResult {}
}
