/**
 * The load client, which writes and reads through all endpoints and detects lost acknowledged
 * writes.
 *
 * <p>{@link dev.rappel.lab.load.LoadClient} runs the writers and readers, {@code
 * AcknowledgedWrites} tracks each key's expected value, {@code CallRecorder} counts calls, errors
 * and gaps, {@code WriteVerifier} reads everything back from each member, and {@link
 * dev.rappel.lab.load.LoadReport} holds the results. {@code LeaseKeeper} keeps a lease alive; {@code KeyWatcher}
 * runs a watch, whose events {@code WatchChecker} matches with the acknowledged writes.
 *
 * <p>Must not depend on hosts or Docker: its only inputs are endpoints and optional certificates.
 */
@NullMarked
package dev.rappel.lab.load;

import org.jspecify.annotations.NullMarked;
