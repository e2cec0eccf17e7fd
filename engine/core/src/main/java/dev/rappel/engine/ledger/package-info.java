/**
 * The record of what a run and the runs before it have done, as plain data, and the pure rules that read it.
 *
 * <p>{@link dev.rappel.engine.ledger.Ledger} holds what rollback, {@code undo}, {@code resume}, approval and handlers
 * need to know about earlier work. It is folded from events, in the same way during a run and after a kill.
 *
 * <p>It has a {@code TaskOutcome} for each iteration that has ended, and an {@code Entry} for each change. An entry's
 * marks record whether it is still open, and what else was seen, such as that a service has served. {@code CallHistory}
 * is the part of the ledger that concerns one call.
 *
 * <p>A run that continues another journals the ledger that it starts from, so each journal is complete;
 * {@code Alignment} translates it to an edited playbook.
 *
 * <p>Must not depend on playbooks, plans, events or hosts.
 *
 * <p>Terms. <i>pinned</i>: left by a run that was killed or stopped, so that {@code resume} keeps to it.
 * <i>settle</i>: to update the ledger at the end of a run that was neither killed nor stopped. <i>open</i>: not
 * committed: a failure on its host reverts the entry.
 */
@NullMarked
package dev.rappel.engine.ledger;

import org.jspecify.annotations.NullMarked;
