/** Modules for settings of the operating system: locales and alternatives. */
@NullMarked
package dev.rappel.modules.system;

import org.jspecify.annotations.NullMarked;
