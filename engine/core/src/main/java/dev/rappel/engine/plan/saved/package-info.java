/** Writes and reads plans, and finds why a saved one is stale. Must not depend on playbooks or contact hosts. */
@NullMarked
package dev.rappel.engine.plan.saved;

import org.jspecify.annotations.NullMarked;
