/** Decides from a surveyed cluster whether a member can be stopped safely. Performs no I/O. */
@NullMarked
package dev.rappel.modules.etcd.cluster.quorum;

import org.jspecify.annotations.NullMarked;
