/**
 * Takes, verifies, stores and prunes cluster snapshots on the machine that runs rappel.
 *
 * <p>Connecting to members is left to the {@code cluster} package.
 */
@NullMarked
package dev.rappel.modules.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
