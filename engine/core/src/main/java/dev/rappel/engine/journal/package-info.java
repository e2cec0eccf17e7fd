/**
 * Stores the events of a run, reads them back, and derives the state of the run from them.
 *
 * <p>{@link dev.rappel.engine.journal.EventLog} writes each event to the {@link dev.rappel.engine.journal.Journal}, in
 * the format that {@link dev.rappel.engine.journal.EventJson} declares. {@link dev.rappel.engine.journal.LedgerFold}
 * folds the events into the ledger, in the same way during a run and for a {@link
 * dev.rappel.engine.journal.RecordedRun}. The commands that can follow a run are derived here too.
 *
 * <p>Must not depend on how work is done on hosts or on output rendering.
 */
@NullMarked
package dev.rappel.engine.journal;

import org.jspecify.annotations.NullMarked;
