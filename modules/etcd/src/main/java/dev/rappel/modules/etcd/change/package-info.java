/**
 * The layer that changes one member: its binary, its options, its leadership and its process.
 *
 * <p>Modules act through the member's {@code Supervisor}. The cluster is queried only to check that a restart is safe
 * and that it succeeded.
 */
@NullMarked
package dev.rappel.modules.etcd.change;

import org.jspecify.annotations.NullMarked;
