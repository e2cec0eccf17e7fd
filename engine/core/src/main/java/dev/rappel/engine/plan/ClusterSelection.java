package dev.rappel.engine.plan;

import java.util.Optional;

/**
 * Restricts a request to one cluster of a fleet.
 *
 * @param each {@code --each}
 * @param name {@code --cluster}
 */
public record ClusterSelection(String each, String name) {
    /** Whether two requests may have hosts in common. One without a selection has those of all clusters. */
    public static boolean overlap(Optional<ClusterSelection> one, Optional<ClusterSelection> other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }
}
