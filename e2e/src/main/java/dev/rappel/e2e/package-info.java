/** End-to-end tests of the built {@code bin/rappel}. This module has no other main code, and is not shipped. */
@NullMarked
package dev.rappel.e2e;

import org.jspecify.annotations.NullMarked;
