/** Orders a play's hosts and the tasks of its blocks, for both planning and running. Must not contact hosts. */
@NullMarked
package dev.rappel.engine.plan.order;

import org.jspecify.annotations.NullMarked;
