/**
 * Executes a plan and rolls back hosts that fail.
 *
 * <p>{@link dev.rappel.engine.run.PlanRunner} iterates over plays, batches and tasks. Before each
 * act it observes the host again, compares with the plan, checks the guard and writes to the {@link
 * dev.rappel.engine.event.EventLog}; afterwards it observes once more. Every act is journaled, with
 * its rollback steps, before it starts.
 *
 * <p>Must not depend on the transport, on output rendering or on any specific module.
 */
@NullMarked
package dev.rappel.engine.run;

import org.jspecify.annotations.NullMarked;
