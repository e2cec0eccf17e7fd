/** Paces a run: its settings, clock, prompts and stop request. Must not depend on plans. */
@NullMarked
package dev.rappel.engine.run.control;

import org.jspecify.annotations.NullMarked;
