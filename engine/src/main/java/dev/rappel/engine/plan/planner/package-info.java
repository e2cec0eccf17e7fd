/**
 * Builds a plan: observes all hosts, and carries the predicted effects of earlier tasks into later ones. Must not
 * change a host or depend on how plans are stored.
 */
@NullMarked
package dev.rappel.engine.plan.planner;

import org.jspecify.annotations.NullMarked;
