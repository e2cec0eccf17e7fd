package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Place;
import java.util.function.Supplier;

/**
 * Identifies a resolved call across runs.
 *
 * @param iteration the index of the loop item
 * @param item identifies that item regardless of its index; empty without a loop
 * @param digest supplies the keyed digest of the evaluated arguments
 * @param unkeyedDigest supplies the digest that an {@linkplain Invocation#unidentified unidentified} call has
 */
public record CallIdentity(int iteration, String item, Supplier<String> digest, Supplier<String> unkeyedDigest) {

    CallIdentity inLoop(int index, String loopItem) {
        return new CallIdentity(index, loopItem, digest, unkeyedDigest);
    }

    /** Whether a recorded call was for the same loop item. */
    public boolean hasSameItem(Place place, Invocation recorded) {
        return recorded.item().map(item::equals).orElse(place.iteration() == iteration);
    }

    /** Whether a recorded call had the same arguments. Returns true if the journal does not say. */
    public boolean hasSameArguments(Invocation recorded, String on) {
        return recorded.arguments()
                .map(stored -> (recorded.on().equals(on) && stored.equals(digest.get()))
                        || (recorded.item().isEmpty() && stored.equals(unkeyedDigest.get())))
                .orElse(true);
    }
}
