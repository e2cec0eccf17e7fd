/** What a plan approves, and the comparison of acts with it. Must not depend on the rest of the plan. */
@NullMarked
package dev.rappel.engine.plan.allowance;

import org.jspecify.annotations.NullMarked;
