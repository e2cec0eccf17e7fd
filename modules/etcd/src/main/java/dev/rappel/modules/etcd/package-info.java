/**
 * The etcd modules, which inspect members and clusters and change them without losing the quorum or
 * a write.
 *
 * <p>Must not depend on the engine's planning, rollout or SSH code, only on its {@code module}
 * package and that package's dependencies.
 */
@NullMarked
package dev.rappel.modules.etcd;

import org.jspecify.annotations.NullMarked;
