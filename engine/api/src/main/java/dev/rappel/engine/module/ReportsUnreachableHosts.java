package dev.rappel.engine.module;

/**
 * Marks the arguments of a module that reports on the hosts that its play has left out as unreachable. If such a plan
 * is blocked, the command exits as it does for an unreachable host.
 */
public interface ReportsUnreachableHosts {}
