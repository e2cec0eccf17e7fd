/**
 * Takes a group of hosts through its turn: what comes before and after its work, for batches, waves and {@code undo}.
 *
 * <p>Must not know how a task is run or rolled back.
 */
@NullMarked
package dev.rappel.engine.run.turn;

import org.jspecify.annotations.NullMarked;
