/**
 * Measures a cluster's availability to clients during a run, phase by phase.
 *
 * <p>A failure in this package must never stop or affect the run. It learns about the run only
 * through phase notifications.
 */
@NullMarked
package dev.rappel.modules.etcd.job.availability;

import org.jspecify.annotations.NullMarked;
