package dev.rappel.engine.module;

/**
 * Marks the arguments of a module whose local files hold the data of one cluster, such as a snapshot. A fleet refuses
 * to use one such file on several clusters.
 */
public interface RestoresClusterData {}
