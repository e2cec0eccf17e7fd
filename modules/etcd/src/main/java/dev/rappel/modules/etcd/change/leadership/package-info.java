/**
 * Transfers leadership away from a member before it is stopped.
 */
@NullMarked
package dev.rappel.modules.etcd.change.leadership;

import org.jspecify.annotations.NullMarked;
