/** Partitions and sorts the hosts of a play, for both planning and running. Must not contact hosts. */
@NullMarked
package dev.rappel.engine.plan.order;

import org.jspecify.annotations.NullMarked;
