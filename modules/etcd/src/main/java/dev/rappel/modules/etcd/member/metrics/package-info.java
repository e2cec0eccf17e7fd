/**
 * Reads a member's metrics: the latency of its disk and network, and the size of its database relative to the quota.
 */
@NullMarked
package dev.rappel.modules.etcd.member.metrics;

import org.jspecify.annotations.NullMarked;
