/**
 * Loads playbooks and inventories, plans and executes a run, and stores plans and run history.
 *
 * <p>A plan records its local files. {@code TaskFiles} collects what each iteration reads and writes on the control
 * machine; a module declares that with a file argument, {@code LocalFileReader} or {@code LocalFileWriter}.
 * {@code FileSearch} evaluates the includes, lookups and variables that an unknown value hides in an Ansible task.
 * {@code PlanInputHashes} adds the parsed files and hashes all of them; {@code SecretDigests} recognizes the files of
 * secrets. {@code FileDifference} pairs the files with those of a saved plan, also after a move.
 *
 * <p>{@code RunMarker} keeps a run that changes no host out of the history, and {@code RunRetention} prunes the runs
 * that only read.
 */
@NullMarked
package dev.rappel.cli.session;

import org.jspecify.annotations.NullMarked;
