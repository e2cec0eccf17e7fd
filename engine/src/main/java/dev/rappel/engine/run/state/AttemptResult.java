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

    record Failed(Failure failure, Recourse recourse) implements AttemptResult {}

    /** What the keywords of a task may do about a failed attempt. */
    enum Recourse {
        /** Nothing: a guard has refused, an act is unapproved, the host is lost, or a member is not back. */
        NONE,
        /** Only another attempt, because the task must not pass over a member that may be down, or an unknown state. */
        RETRY,
        /** The task itself has failed in a way that another attempt cannot change. It may be ignored or rescued. */
        TOLERATE,
        /** The task itself has failed. */
        RETRY_OR_TOLERATE;

        public boolean mayRetry() {
            return this == RETRY || this == RETRY_OR_TOLERATE;
        }

        public boolean mayTolerate() {
            return this == TOLERATE || this == RETRY_OR_TOLERATE;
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
