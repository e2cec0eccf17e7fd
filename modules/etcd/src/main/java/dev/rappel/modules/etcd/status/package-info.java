/**
 * Reports the state of a cluster to its operator: a row for each member, the problems, and warnings with their remedies.
 *
 * <p>What counts as a problem is decided in the {@code cluster} package. Nothing here changes a host.
 */
@NullMarked
package dev.rappel.modules.etcd.status;

import org.jspecify.annotations.NullMarked;
