/**
 * Builds a plan: observes all hosts, and carries the predicted effects of earlier tasks into later ones. Must not
 * change a host or depend on how plans are stored.
 *
 * <p>Terms. <i>look-ahead</i>: observing a host for its next tasks in one round trip, during planning.
 */
@NullMarked
package dev.rappel.engine.plan.planner;

import org.jspecify.annotations.NullMarked;
