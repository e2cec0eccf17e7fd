/** Modules for settings of the operating system: locales, alternatives and kernel modules. */
@NullMarked
package dev.rappel.modules.system;

import org.jspecify.annotations.NullMarked;
