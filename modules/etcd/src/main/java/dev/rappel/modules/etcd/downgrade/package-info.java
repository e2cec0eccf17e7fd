/**
 * Drives etcd's downgrade API: enabling, finishing and cancelling a downgrade.
 *
 * <p>Connecting to members is left to the {@code cluster} package.
 */
@NullMarked
package dev.rappel.modules.etcd.downgrade;

import org.jspecify.annotations.NullMarked;
