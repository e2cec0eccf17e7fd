package dev.rappel.engine.module;

import java.util.Map;

/**
 * A typed description of what an act does, defined by its module. Predictions for later tasks are
 * based on effects, never on an act's description or script.
 *
 * <p>Effects exist only in memory during planning and running; only their {@link #details} are
 * saved.
 */
public interface Effect {
    /**
     * Returns the values that an operator approves with the act, such as the old and new versions. They must not
     * include display text, measurements or secrets. If any effect of an act has details, the engine compares acts by
     * their details instead of their steps.
     */
    default Map<String, String> details() {
        return Map.of();
    }
}
