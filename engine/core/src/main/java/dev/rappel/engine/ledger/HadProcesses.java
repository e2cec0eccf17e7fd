package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;

/**
 * Records in the journal that a unit had processes right before an act interrupted it.
 *
 * @param invocation its InvocationID at that time
 */
public record HadProcesses(Disruption.Unit unit, String invocation) implements Effect {}
