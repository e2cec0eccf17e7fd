/**
 * Argument parsing, output and exit codes of the {@code rappel} command. The planning and execution logic is in the
 * other modules.
 */
@NullMarked
package dev.rappel.cli;

import org.jspecify.annotations.NullMarked;
