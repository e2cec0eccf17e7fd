/**
 * The record of what a run and the runs before it have done, as plain data, and the pure rules that read it.
 *
 * <p>{@link dev.rappel.engine.ledger.Ledger} is the only source for rollback, {@code undo}, {@code resume}, approval
 * and handlers. It is folded from events, in the same way during a run and after a kill.
 *
 * <p>Must not depend on playbooks, plans, events or hosts.
 */
@NullMarked
package dev.rappel.engine.ledger;

import org.jspecify.annotations.NullMarked;
