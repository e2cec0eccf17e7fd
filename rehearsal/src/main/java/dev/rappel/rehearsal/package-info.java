/**
 * Builds a twin: a lab that is a copy of a production cluster and cannot reach it.
 *
 * <p>A {@link dev.rappel.rehearsal.Bundle} holds what was captured from production. {@link
 * dev.rappel.rehearsal.TwinBuilder} checks it and builds a {@link dev.rappel.rehearsal.Twin} from it.
 */
@NullMarked
package dev.rappel.rehearsal;

import org.jspecify.annotations.NullMarked;
