package dev.rappel.engine.plan;

/**
 * Restricts a request to one cluster of a fleet.
 *
 * @param each {@code --each}
 * @param name {@code --cluster}
 */
public record ClusterSelection(String each, String name) {}
