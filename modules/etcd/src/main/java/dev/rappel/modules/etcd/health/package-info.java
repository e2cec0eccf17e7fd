/**
 * Read-only modules that inspect members and clusters.
 *
 * <p>Reaching members is left to the {@code cluster} package.
 */
@NullMarked
package dev.rappel.modules.etcd.health;

import org.jspecify.annotations.NullMarked;
