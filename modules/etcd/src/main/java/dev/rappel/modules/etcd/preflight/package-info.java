/**
 * Finds everything that blocks a version change, before anything is changed.
 *
 * <p>{@link dev.rappel.modules.etcd.preflight.PreflightContext} gathers the state, and the pure
 * {@link dev.rappel.modules.etcd.preflight.PreflightChecks} evaluates it. This package must not
 * depend on the tasks that follow it.
 */
@NullMarked
package dev.rappel.modules.etcd.preflight;

import org.jspecify.annotations.NullMarked;
