/**
 * Takes, verifies, stores and prunes cluster snapshots on the machine that runs rappel.
 */
@NullMarked
package dev.rappel.modules.etcd.job.snapshot;

import org.jspecify.annotations.NullMarked;
