/** Modules that control the run itself: assertions, messages, variables and pauses. */
@NullMarked
package dev.rappel.modules.control;

import org.jspecify.annotations.NullMarked;
