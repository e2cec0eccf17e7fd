/**
 * Builds a twin: a lab that is a copy of a production cluster and cannot reach it.
 *
 * <p>A {@link dev.rappel.lab.twin.Bundle} holds what was captured from production. {@link
 * dev.rappel.lab.twin.TwinBuilder} checks it and builds a {@link dev.rappel.lab.twin.Twin} from it.
 */
@NullMarked
package dev.rappel.lab.twin;

import org.jspecify.annotations.NullMarked;
