/**
 * Drives etcd's downgrade API: enabling, finishing and cancelling a downgrade.
 */
@NullMarked
package dev.rappel.modules.etcd.job.downgrade;

import org.jspecify.annotations.NullMarked;
