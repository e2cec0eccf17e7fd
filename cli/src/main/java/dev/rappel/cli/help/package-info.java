/**
 * The help of a command: one model, which {@code --help} and the man pages render. It knows no particular command.
 */
@NullMarked
package dev.rappel.cli.help;

import org.jspecify.annotations.NullMarked;
