/** Manages distribution packages with the host's package manager. */
@NullMarked
package dev.rappel.modules.packages;

import org.jspecify.annotations.NullMarked;
