/**
 * Executes a plan: schedules its plays, batches and tasks, and handles failures.
 *
 * <p>{@link dev.rappel.engine.run.PlanRunner} creates the collaborators of a run from the subpackages, none of which
 * depends on this package. Must not depend on the transport, on output rendering or on any specific module.
 *
 * <p>A run has one instance of each collaborator. A {@code Place} (play, task,
 * iteration, host) says what a call is about. docs/architecture.md follows a change through them.
 */
@NullMarked
package dev.rappel.engine.run;

import org.jspecify.annotations.NullMarked;
