/**
 * The service guard for etcd: finds the members that a disruption stops, and decides whether their
 * cluster keeps its quorum. Before a rollback, decides whether they could still serve their data.
 *
 * <p>{@code HostCheckpoint} implements the guard's {@code checkpoint} and {@code canRevertTo}, with
 * {@code VersionRules} for the binary and {@code DirectoryCheck} for the data.
 *
 * <p>Must not depend on which module causes the disruption, and changes nothing but the cluster's
 * leader.
 */
@NullMarked
package dev.rappel.modules.etcd.guard;

import org.jspecify.annotations.NullMarked;
