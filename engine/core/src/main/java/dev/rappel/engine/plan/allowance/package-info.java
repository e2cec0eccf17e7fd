/**
 * What a plan approves, and the comparison of acts with it. Must not depend on the rest of the plan.
 *
 * <p>A <i>permit</i> is a scope of acts, and the cause that must have occurred first.
 */
@NullMarked
package dev.rappel.engine.plan.allowance;

import org.jspecify.annotations.NullMarked;
