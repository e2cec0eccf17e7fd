/**
 * Turns a task and a host into a module call, and judges its result. Planning and running share this code, so what is
 * planned is what runs. Must not contact hosts.
 */
@NullMarked
package dev.rappel.engine.plan.resolve;

import org.jspecify.annotations.NullMarked;
