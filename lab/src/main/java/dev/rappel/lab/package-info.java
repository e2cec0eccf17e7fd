/**
 * The lab: real hosts running real etcd of any minor version, on one machine.
 *
 * <p>Hosts are containers that boot systemd and run OpenSSH, and etcd is the same binary that
 * operators run. Tests run against it, and users rehearse a downgrade on it before touching
 * production.
 *
 * <p>This package ties the subpackages together: a lab has a name, a cache directory, hosts, at
 * most one cluster, and an inventory. The subpackages are {@code process} (local commands), {@code
 * release} (etcd archives), {@code host} (Docker, image, network, hosts), {@code kubeadm} (etcd run
 * by a kubelet), {@code cluster} (members, configuration, certificates, faults) and {@code load}
 * (the load client).
 */
@NullMarked
package dev.rappel.lab;

import org.jspecify.annotations.NullMarked;
