package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Holds what a module has reported as its outcome until the event that ends the act or task. Thread-safe. */
public final class ReportedOutcomes {
    private final Map<Event.TaskPlace, String> outcomes = new ConcurrentHashMap<>();

    public void put(Event.TaskPlace place, String outcome) {
        outcomes.put(place, outcome);
    }

    public Optional<String> take(Event.TaskPlace place) {
        return Optional.ofNullable(outcomes.remove(place));
    }

    /** Drops what was reported so far, for example by a failed attempt or by a guard's task. */
    public void discard(Event.TaskPlace place) {
        outcomes.remove(place);
    }
}
