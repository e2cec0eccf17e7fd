/**
 * The read-only modules, such as {@code etcd.health}, {@code etcd.verify} and {@code etcd.status}. They show a cluster
 * to its operator, or wait until it is as a playbook expects.
 *
 * <p>{@code ClusterHealthCheck} decides what counts as a problem, and the {@code diagnosis} package what repairs it.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster.report;

import org.jspecify.annotations.NullMarked;
