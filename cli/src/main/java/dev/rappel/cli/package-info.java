/**
 * The {@code rappel} command: argument parsing, output and exit codes. The logic belongs to the
 * other modules.
 */
@NullMarked
package dev.rappel.cli;

import org.jspecify.annotations.NullMarked;
