/**
 * The model of plays, tasks and strategies that the planner consumes, and the evaluation of their templated values.
 *
 * <p>{@code TaskSequence} puts a copy of each handler at every flush, under a {@code Notification} condition, so the
 * planner and the runner see ordinary tasks. {@code FollowUps} sets the notifications. The plan lists which tasks each
 * handler follows, so that a stopped run can name the handlers that a new run would miss. On {@code resume}, a module
 * that {@code choosesPhase} gets its earlier result as {@code ModuleCall.resumed()}.
 */
@NullMarked
package dev.rappel.engine.playbook.model;

import org.jspecify.annotations.NullMarked;
