package dev.rappel.engine.module;

import java.util.List;

/**
 * The work of one call that the hosts do not show yet.
 *
 * @param module the module's name; empty for the reversal of a change
 * @param predictable false if it may do more than its acts declare, or if its acts are known later
 */
public record PendingChange(String module, List<Act> acts, boolean predictable) {
    /** Stands for work of which nothing is known. */
    public static final PendingChange UNKNOWN = new PendingChange("", List.of(), false);

    public PendingChange {
        acts = List.copyOf(acts);
    }
}
