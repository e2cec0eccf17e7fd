/** Parses host patterns and {@code --limit}, and selects the hosts that match. Must not depend on inventory formats. */
@NullMarked
package dev.rappel.engine.inventory.pattern;

import org.jspecify.annotations.NullMarked;
