package dev.rappel.engine.ledger;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Collection;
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

    /** Whether it has selected the hosts of later plays and one of those has made a change, so that it must stand. */
    public boolean isPinnedBy(Collection<Entry> entries) {
        return invocation.has(Invocation.Trait.SELECTS_HOSTS)
                && entries.stream().anyMatch(entry -> entry.place().play() > place.play());
    }

    public boolean isInHook() {
        return invocation.has(Invocation.Trait.HOOK);
    }

    /** Whether the journal has kept all of its values. */
    public boolean isComplete() {
        return !StoredValues.isIncomplete(result) && !StoredValues.isIncomplete(facts);
    }

    TaskOutcome at(Place other) {
        return new TaskOutcome(other, invocation, result, facts, failed);
    }
}
