/**
 * Progress output for slow operations. On a terminal, progress is redrawn in place; otherwise it is printed as plain
 * lines. Both forms report the same steps.
 *
 * <p>This package must not depend on what the steps do.
 */
@NullMarked
package dev.rappel.cli.progress;

import org.jspecify.annotations.NullMarked;
