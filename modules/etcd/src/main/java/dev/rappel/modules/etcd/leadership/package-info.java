/**
 * Transfers leadership away from a member before it is stopped.
 *
 * <p>Connecting to members is left to the {@code cluster} package.
 */
@NullMarked
package dev.rappel.modules.etcd.leadership;

import org.jspecify.annotations.NullMarked;
