/**
 * Restores a snapshot as a new cluster on the hosts of a cluster that has lost its quorum.
 */
@NullMarked
package dev.rappel.modules.etcd.job.restore;

import org.jspecify.annotations.NullMarked;
