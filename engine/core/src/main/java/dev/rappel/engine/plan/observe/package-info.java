/**
 * Queries modules and service guards about hosts, for both planning and running. Must not change a host or depend on
 * the planner.
 */
@NullMarked
package dev.rappel.engine.plan.observe;

import org.jspecify.annotations.NullMarked;
