/** Support code that the tests of several Maven modules share. It is not shipped. */
@NullMarked
package dev.rappel.testkit;

import org.jspecify.annotations.NullMarked;
