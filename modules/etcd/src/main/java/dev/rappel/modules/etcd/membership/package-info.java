/**
 * Adds members to a cluster and removes them.
 *
 * <p>Reaching and starting members is left to the {@code cluster} and {@code host} packages.
 */
@NullMarked
package dev.rappel.modules.etcd.membership;

import org.jspecify.annotations.NullMarked;
