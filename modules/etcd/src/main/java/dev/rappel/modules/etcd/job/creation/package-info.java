/**
 * Creates a cluster on empty hosts.
 *
 * <p>It never changes a member that has received a write. That is left to the {@code membership} and {@code restore}
 * packages.
 */
@NullMarked
package dev.rappel.modules.etcd.job.creation;

import org.jspecify.annotations.NullMarked;
