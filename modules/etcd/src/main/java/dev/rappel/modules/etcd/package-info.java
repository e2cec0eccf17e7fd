/**
 * The etcd modules, which inspect members and clusters and change them without losing the quorum or a write.
 *
 * <p>The packages are layers. Each depends only on those below it:
 *
 * <pre>
 * guard    whether a member may be interrupted, by any task
 * job      what changes a cluster: downgrade, snapshot, restore, membership, certificates, tuning
 * change   what changes one member: its binary, its options, its leadership, a restart
 * cluster  what judges a cluster: its data, its clients, its diagnosis
 * member   what reads a member on its host, and whether it will start
 * access   what talks to etcd: gRPC, the probes of a host, the survey of all members
 * format   what etcd's versions, options and TLS files mean
 * </pre>
 *
 * <p>Must not depend on the engine's planning, rollout or SSH code, only on its {@code module} package and that
 * package's dependencies.
 */
@NullMarked
package dev.rappel.modules.etcd;

import org.jspecify.annotations.NullMarked;
