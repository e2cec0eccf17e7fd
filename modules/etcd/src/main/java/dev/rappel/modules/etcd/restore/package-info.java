/**
 * Restores a snapshot as a new cluster, on the hosts of one that has lost its quorum.
 *
 * <p>Discovering and reaching members is left to the {@code host} and {@code cluster} packages.
 */
@NullMarked
package dev.rappel.modules.etcd.restore;

import org.jspecify.annotations.NullMarked;
