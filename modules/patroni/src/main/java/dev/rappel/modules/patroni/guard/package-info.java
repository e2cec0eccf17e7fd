/** Decides when a Patroni member may be interrupted, switches over, and waits for the member to return. */
@NullMarked
package dev.rappel.modules.patroni.guard;

import org.jspecify.annotations.NullMarked;
