package dev.rappel.engine.run.state;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** The result of one attempt at a task iteration. */
public sealed interface AttemptResult {
    /**
     * @param result the value for {@code register}
     * @param facts the facts and variables that the attempt set
     * @param begun the change that the attempt made, or that a killed run made for it; empty if there was nothing to do
     */
    record Succeeded(
            Value.MapValue result,
            boolean changed,
            Value.MapValue facts,
            Optional<Module.Message> message,
            Optional<Entry> begun)
            implements AttemptResult {}

    /**
     * @param retryable whether a retry may succeed; never true after a guard's denial
     * @param tolerable whether the module itself failed, so that the task may continue. Never true for a denial, an
     *     unapproved act, a lost connection, or a change that has interrupted a cluster member
     */
    record Failed(Failure failure, boolean retryable, boolean tolerable) implements AttemptResult {
        public Failed(Failure failure, boolean retryable) {
            this(failure, retryable, false);
        }
    }

    /** The attempt is not made: the iteration ends as it did in the run being resumed. */
    record Replayed(TaskOutcome outcome) implements AttemptResult {}

    /**
     * The attempt was postponed because it would interrupt a cluster member. The host is queued and has not been
     * changed.
     */
    record Deferred() implements AttemptResult {}
}
