package dev.rappel.engine.run.state;

import dev.rappel.engine.ledger.Place;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Holds what a module has reported as its outcome until the event that ends the act or task. Thread-safe. */
public final class ReportedOutcomes {
    private final Map<Place, String> outcomes = new ConcurrentHashMap<>();

    public void put(Place place, String outcome) {
        outcomes.put(place, outcome);
    }

    public Optional<String> take(Place place) {
        return Optional.ofNullable(outcomes.remove(place));
    }

    /** Drops what was reported so far, for example by a failed attempt or by a guard's task. */
    public void discard(Place place) {
        outcomes.remove(place);
    }
}
