/**
 * The events of a run, which are the single record of what happened.
 *
 * <p>A run passes every {@link dev.rappel.engine.event.Event} to one {@link dev.rappel.engine.event.EventListener}. The
 * console, JSON output, the journal, {@code status} and reports all read the same events, so they cannot disagree. The
 * package {@code journal} stores them and folds them into the ledger.
 *
 * <p>Must not depend on the journal, on how work is done on hosts or on output rendering.
 */
@NullMarked
package dev.rappel.engine.event;

import org.jspecify.annotations.NullMarked;
