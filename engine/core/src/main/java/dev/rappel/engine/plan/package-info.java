/**
 * Plans, and the code that computes them.
 *
 * <p>This package has the plan itself, as plain data: start with {@link dev.rappel.engine.plan.Plan}. Its subpackages
 * compute, store and compare plans without changing any host: start with {@link
 * dev.rappel.engine.plan.planner.Planner}. A run uses some of them too, above all {@code resolve}, {@code resume},
 * {@code observe} and {@code order}, so that it decides as the plan did.
 *
 * <p>This package depends only on {@code allowance} among its subpackages. None may depend on the transport, on
 * run-time scheduling or on output rendering.
 */
@NullMarked
package dev.rappel.engine.plan;

import org.jspecify.annotations.NullMarked;
