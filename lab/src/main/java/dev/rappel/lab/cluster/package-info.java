/**
 * etcd clusters on lab hosts, covering the configuration styles and key formats found in
 * production, and etcd faults.
 *
 * <p>A {@link dev.rappel.lab.cluster.ClusterSpec} describes a cluster, and a {@link
 * dev.rappel.lab.cluster.LabCluster} is a running one. Member options, configuration files and
 * certificates are plain data; only {@code LabCluster} and its helpers access hosts.
 *
 * <p>Must not depend on how hosts are created or where releases come from.
 */
@NullMarked
package dev.rappel.lab.cluster;

import org.jspecify.annotations.NullMarked;
