/**
 * Provides labs, which are local test environments that run any minor version of etcd on one machine.
 *
 * <p>Hosts are containers that boot systemd and run OpenSSH, and etcd is the same binary that operators run. Tests
 * run against a lab, and users can rehearse a downgrade in one before touching production.
 *
 * <p>This package combines the subpackages into a lab, which has a name, a cache directory, hosts, at most one
 * cluster, and an inventory. The subpackages are {@code process} (local commands), {@code release} (etcd archives),
 * {@code host} (Docker, image, network, hosts), {@code kubeadm} (etcd run by a kubelet), {@code cluster} (members,
 * configuration, certificates, faults), {@code load} (the load client) and {@code twin} (copies of production).
 */
@NullMarked
package dev.rappel.lab;

import org.jspecify.annotations.NullMarked;
