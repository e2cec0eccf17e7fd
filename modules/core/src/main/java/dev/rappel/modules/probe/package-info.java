/** Modules that wait for ports and files, and send HTTP requests from a host. */
@NullMarked
package dev.rappel.modules.probe;

import org.jspecify.annotations.NullMarked;
