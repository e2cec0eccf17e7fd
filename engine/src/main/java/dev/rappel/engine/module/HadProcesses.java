package dev.rappel.engine.module;

/**
 * Records in the journal that a unit had processes right before an act interrupted it.
 *
 * @param invocation its InvocationID at that time
 */
public record HadProcesses(Disruption.Unit unit, String invocation) implements Effect {}
