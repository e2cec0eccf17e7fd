/**
 * Finds everything that blocks a version change, before anything is changed.
 *
 * <p>{@link dev.rappel.modules.etcd.job.preflight.PreflightContext} gathers the state, and {@link
 * dev.rappel.modules.etcd.job.preflight.PreflightChecks} evaluates it without side effects. This package must not depend
 * on the tasks that run after the preflight.
 */
@NullMarked
package dev.rappel.modules.etcd.job.preflight;

import org.jspecify.annotations.NullMarked;
