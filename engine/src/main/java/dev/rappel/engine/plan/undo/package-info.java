/** Plans an {@code undo} or the rest of a rollback from the ledger. Must not change a host or depend on the planner. */
@NullMarked
package dev.rappel.engine.plan.undo;

import org.jspecify.annotations.NullMarked;
