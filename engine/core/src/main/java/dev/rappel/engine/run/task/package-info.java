/**
 * Runs one task on one host; {@link dev.rappel.engine.run.task.ChangePipeline} lists the steps of a change. Must not
 * depend on scheduling or rollbacks.
 *
 * <p>On a resumed run, {@code ResumeRules} decides about each call. To confirm, the module gets what its acts returned
 * as {@code ModuleCall.done()}; one that {@code repeatsOnResume} opts out. A call whose lookup result is lost is
 * replayed before it is evaluated ({@code LOOKUP_LOST}). A superseded call is needed after all if the plan has work
 * between it and the later change, as a stop is before a migration that must run again. {@code SkippedCall} derives
 * these calls from the plan, and a second pass plans them.
 */
@NullMarked
package dev.rappel.engine.run.task;

import org.jspecify.annotations.NullMarked;
