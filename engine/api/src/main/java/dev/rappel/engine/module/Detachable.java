package dev.rappel.engine.module;

import java.time.Duration;

/** A module whose work can continue on the host after its task has ended. */
public interface Detachable {
    /**
     * Returns a module with the same arguments that only starts the work. An act of it that interrupts something must
     * have the effect {@link Disruption.Detached}.
     *
     * @param limit how long the work may take
     */
    Module<?, ?> detached(Duration limit);

    /** Whether this module is a result of {@link #detached}. */
    default boolean isDetached() {
        return false;
    }
}
