/**
 * The subcommands of {@code rappel}, except those of the lab.
 *
 * <p>{@code WaysOn} decides what a stopped run offers, both at its end and in {@code status}, and {@code NextCommands}
 * builds the command lines. {@code RemainingHosts} selects the hosts of a {@code resume} or an {@code undo}; the ledger
 * records the others as left out. {@code WaysOnTest} ends runs in each way, and tries the commands that are offered and
 * those that are not.
 */
@NullMarked
package dev.rappel.cli.command;

import org.jspecify.annotations.NullMarked;
