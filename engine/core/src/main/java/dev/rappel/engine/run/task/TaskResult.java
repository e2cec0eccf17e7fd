package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.run.guard.Wait;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** How an attempt, an iteration or a whole task has ended on a host. */
public sealed interface TaskResult {
    /**
     * @param result the value for {@code register}
     * @param facts the facts and variables that were set
     * @param change what was done for the call, also by a killed run; empty if there was nothing to do
     * @param ignored the failure that the task's keywords have turned into a success
     */
    record Succeeded(
            Value.MapValue result,
            boolean changed,
            Value.MapValue facts,
            Optional<Module.Message> message,
            Optional<Entry> change,
            Optional<String> ignored)
            implements TaskResult {

        static Succeeded unchanged(Value.MapValue result, Value.MapValue facts) {
            return new Succeeded(result, false, facts, Optional.empty(), Optional.empty(), Optional.empty());
        }

        Succeeded ignoring(String failure) {
            return new Succeeded(result, changed, facts, message, change, Optional.of(failure));
        }
    }

    /** @param result present if the module has completed, and its result counts as a failure */
    record Failed(Failure failure, Recourse recourse, Optional<Value.MapValue> result) implements TaskResult {
        Failed(Failure failure, Recourse recourse) {
            this(failure, recourse, Optional.empty());
        }
    }

    /** No attempt is made: the iteration ends as the ledger has recorded. */
    record Replayed(TaskOutcome outcome) implements TaskResult {}

    /** The host is unchanged. The schedule runs the task again when the wait is over. */
    record Deferred(Wait reason) implements TaskResult {}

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
}
