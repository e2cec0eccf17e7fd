/** Reads and validates a host's connection variables. Must not depend on the transport that uses them. */
@NullMarked
package dev.rappel.engine.inventory.connection;

import org.jspecify.annotations.NullMarked;
