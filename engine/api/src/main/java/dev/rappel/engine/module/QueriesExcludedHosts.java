package dev.rappel.engine.module;

/**
 * Marks the arguments of a module that calls {@link HostAccess#excludedHost}. Connection settings of excluded hosts are
 * resolved only for plays with such a task.
 */
public interface QueriesExcludedHosts {}
