/**
 * Restores a snapshot as a new cluster on the hosts of a cluster that has lost its quorum.
 *
 * <p>The {@code host} and {@code cluster} packages discover the members and connect to them.
 */
@NullMarked
package dev.rappel.modules.etcd.restore;

import org.jspecify.annotations.NullMarked;
