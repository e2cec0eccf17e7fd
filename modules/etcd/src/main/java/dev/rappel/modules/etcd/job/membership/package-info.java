/**
 * Adds members to a cluster and removes them.
 */
@NullMarked
package dev.rappel.modules.etcd.job.membership;

import org.jspecify.annotations.NullMarked;
