/**
 * Runs one task on one host; {@link dev.rappel.engine.run.task.ChangePipeline} lists the steps of a change. Must not
 * depend on scheduling or rollbacks.
 */
@NullMarked
package dev.rappel.engine.run.task;

import org.jspecify.annotations.NullMarked;
