/**
 * Measures a cluster's network and disks, recommends timers, and sets host priorities for members
 * (etcd.io/docs: tuning). etcd's own options are set by {@code change.options}.
 */
@NullMarked
package dev.rappel.modules.etcd.job.tuning;

import org.jspecify.annotations.NullMarked;
