/** Loads playbook files, resolves includes, and builds the model while running the checks. */
@NullMarked
package dev.rappel.engine.playbook.read;

import org.jspecify.annotations.NullMarked;
