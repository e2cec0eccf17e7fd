/**
 * Decides when a member may be interrupted, and excludes other hosts and runs until it is back. Must not depend on task
 * execution, rollbacks or any specific service.
 */
@NullMarked
package dev.rappel.engine.run.guard;

import org.jspecify.annotations.NullMarked;
