/**
 * Simulates the interruptions of a play against the service guards, and reviews what would be down at once. Must not
 * change a host or depend on the planner that calls it.
 */
@NullMarked
package dev.rappel.engine.plan.disruption;

import org.jspecify.annotations.NullMarked;
