package dev.rappel.engine.ledger;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/**
 * How a task iteration ended, also if it had nothing to do. A resumed run replays it where the host no longer shows
 * what the task saw.
 *
 * @param result the registered value; reduced to its status fields if the task registers nothing
 * @param facts the facts and variables that it set
 */
public record TaskOutcome(
        Place place, Invocation invocation, Value.MapValue result, Value.MapValue facts, Optional<Failed> failed) {

    /** @param rescuable whether a {@code rescue} may handle the failure */
    public record Failed(Failure failure, boolean rescuable) {}

    TaskOutcome at(Place other) {
        return new TaskOutcome(other, invocation, result, facts, failed);
    }
}
