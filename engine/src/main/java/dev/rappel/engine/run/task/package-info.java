/**
 * Runs one task on one host. Before each act it observes the host again, compares with the plan, checks the guard and
 * journals the act with its undo; afterwards it observes once more. Must not depend on scheduling or rollbacks.
 */
@NullMarked
package dev.rappel.engine.run.task;

import org.jspecify.annotations.NullMarked;
