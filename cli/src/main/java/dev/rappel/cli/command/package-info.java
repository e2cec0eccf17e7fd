/** The subcommands of {@code rappel}, except those of the lab. */
@NullMarked
package dev.rappel.cli.command;

import org.jspecify.annotations.NullMarked;
