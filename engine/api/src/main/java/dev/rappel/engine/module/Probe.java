package dev.rappel.engine.module;

import java.util.Optional;

/**
 * Marks the arguments of a module whose read-only calls check that a service works, as opposed to querying a value.
 * A probe that passes after a restart shows that the service is serving with the play's changes.
 */
public interface Probe {
    /** Whether these arguments check a service. A call that only sleeps, or waits for a port to close, does not. */
    default boolean checksService() {
        return true;
    }

    /** Returns the condition that the call waits for. If it holds before a host is changed, it must after a rollback. */
    default Optional<WaitCondition> waitsFor() {
        return Optional.empty();
    }
}
