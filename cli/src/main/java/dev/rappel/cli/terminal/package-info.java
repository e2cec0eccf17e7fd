/** Terminal input and output, signals and exit codes. */
@NullMarked
package dev.rappel.cli.terminal;

import org.jspecify.annotations.NullMarked;
