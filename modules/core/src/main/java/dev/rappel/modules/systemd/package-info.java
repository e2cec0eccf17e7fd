/** Manages systemd units. */
@NullMarked
package dev.rappel.modules.systemd;

import org.jspecify.annotations.NullMarked;
