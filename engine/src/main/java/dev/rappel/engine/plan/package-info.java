/**
 * A plan: what a run will do, as plain data.
 *
 * <p>The subpackages compute, store and compare plans without changing any host; start with {@link
 * dev.rappel.engine.plan.planner.Planner}. This package depends only on {@code allowance} among them. None may depend
 * on the transport, on run-time scheduling or on output rendering.
 */
@NullMarked
package dev.rappel.engine.plan;

import org.jspecify.annotations.NullMarked;
