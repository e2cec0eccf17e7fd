/**
 * Executes a plan: schedules its plays, batches and tasks, and handles failures.
 *
 * <p>{@link dev.rappel.engine.run.PlanRunner} creates the collaborators of a run from the subpackages, none of which
 * depends on this package. Must not depend on the transport, on output rendering or on any specific module.
 *
 * <p>A run has one instance of each collaborator, and each takes at most six others. A {@code Place} (play, task,
 * iteration, host) says what a call is about. docs/architecture.md follows a change through them.
 *
 * <p>Before a run, {@code Planner} lists the {@code PlannedStep}s of a play, and {@code TurnPlanner} finds the clusters
 * on which its commands take turns. After {@code DisruptionPlanner} has asked the guards, {@code LockstepReview} finds
 * the {@code Downtime}s that the play would have as written, and warns or blocks where several hosts share one.
 * {@code InterruptionForecast} lists each task's {@code ExpectedInterruption}s, which are only shown: the run does not
 * depend on them. For a task without acts it goes by the arguments; {@code SideEffectWork} finds the unchanged and
 * skipped tasks that a command may give work to.
 */
@NullMarked
package dev.rappel.engine.run;

import org.jspecify.annotations.NullMarked;
