/**
 * Computes what a run will do, without changing anything; a plan is plain data.
 *
 * <p>{@link dev.rappel.engine.plan.CallResolver} turns a task and a host into a module call.
 * Planning and running both use it, so what is planned is what runs. {@link
 * dev.rappel.engine.plan.Planner} observes all hosts and carries the predicted effects of earlier
 * tasks into later ones. {@link dev.rappel.engine.plan.PlanJson} is the plan's only serialized
 * form.
 *
 * <p>Must not depend on the transport, on run-time scheduling or on output rendering.
 */
@NullMarked
package dev.rappel.engine.plan;

import org.jspecify.annotations.NullMarked;
