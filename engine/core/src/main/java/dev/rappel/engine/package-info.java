/** The playbook engine. {@link dev.rappel.engine.Session} is its entry point. */
@NullMarked
package dev.rappel.engine;

import org.jspecify.annotations.NullMarked;
