/** Modules for a host as a whole: facts, kernel parameters and reboots. */
@NullMarked
package dev.rappel.modules.host;

import org.jspecify.annotations.NullMarked;
