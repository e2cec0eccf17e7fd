package dev.rappel.engine.event;

import java.time.Duration;

/**
 * Receives the events of a run, one at a time and in order. A slow or failing listener does not
 * affect the work on hosts.
 */
@FunctionalInterface
public interface EventListener {
    void on(Event event);

    /** Whether this listener wants {@link Event.Output}. */
    default boolean showsOutput() {
        return false;
    }

    /**
     * How long the end of a run waits for this listener while it makes no progress. The default is
     * effectively unlimited, so that a slow reader loses no output.
     */
    default Duration drainTimeout() {
        return Duration.ofDays(365);
    }

    /** Returns a listener like this one that first passes each event to an observer. */
    default EventListener alsoTo(EventListener observer) {
        return new ForwardingListener(this) {
            @Override
            public void on(Event event) {
                observer.on(event);
                view.on(event);
            }
        };
    }
}
