/**
 * Simulates the interruptions of a play against the service guards, and reviews what would be down at once. Must not
 * change a host or depend on the planner that calls it.
 *
 * <p>Before a run, {@code Planner} lists the {@code PlannedStep}s of a play, and {@code CommandTurnPlanner} finds the clusters
 * on which its commands take turns. After {@code DisruptionPlanner} has asked the guards, {@code LockstepReview} finds
 * the {@code Downtime}s that the play would have as written, and warns or blocks where several hosts share one.
 * {@code InterruptionForecast} lists each task's {@code ExpectedInterruption}s, which are only shown: the run does not
 * depend on them. For a task without acts it goes by the arguments; {@code SideEffectWork} finds the unchanged and
 * skipped tasks that a command may give work to.
 */
@NullMarked
package dev.rappel.engine.plan.disruption;

import org.jspecify.annotations.NullMarked;
