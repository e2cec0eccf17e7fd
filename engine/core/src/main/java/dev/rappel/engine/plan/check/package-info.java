/** Finds the errors, local inputs and delegates of a playbook before it is planned. Must not contact hosts. */
@NullMarked
package dev.rappel.engine.plan.check;

import org.jspecify.annotations.NullMarked;
