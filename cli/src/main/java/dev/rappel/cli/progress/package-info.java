/**
 * Progress output for slow operations: a live area on a terminal, plain lines elsewhere. Both
 * report the same steps.
 *
 * <p>This package must not depend on what the steps do.
 */
@NullMarked
package dev.rappel.cli.progress;

import org.jspecify.annotations.NullMarked;
