package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The host of a member of the cluster that a snapshot is from. The cluster ID does not identify that cluster: it is a
 * hash of the initial peer URLs and token, which separate sites may share.
 *
 * @param name the host's name in the inventory, which is only displayed
 * @param unit distinguishes the members on one machine
 */
record SnapshotHost(String name, String unit, MachineIdentity machine) {
    /**
     * Returns the hosts of the members that have answered.
     *
     * @param source the host that must be among them
     * @throws Failure of kind REFUSED if they belong to several clusters with the same ID
     */
    static List<SnapshotHost> of(Etcd etcd, ClusterState cluster, String source) throws Failure, InterruptedException {
        List<HostAccess> members = etcd.host().partitionHosts().stream()
                .filter(member -> cluster.on(member.name()).isPresent())
                .toList();
        List<SnapshotHost> hosts =
                Parallel.all(members, member -> query(member, etcd.on(member).access(), source)).stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (!haveOneRemoteEndpoint(members, etcd.connections())) {
            requireOneCluster(cluster, hosts);
        }
        return hosts;
    }

    private static Optional<SnapshotHost> query(HostAccess host, MemberAccess access, String source)
            throws Failure, InterruptedException {
        try {
            return Optional.of(new SnapshotHost(
                    host.name(),
                    access.unit().replaceFirst("\\.service$", ""),
                    access.machine(host).orElseThrow()));
        } catch (Failure failure) {
            if (host.name().equals(source)) {
                throw failure;
            }
            return Optional.empty(); // A backup needs no other member.
        }
    }

    /** Whether the hosts may all have reached the same member, as through a load balancer. */
    private static boolean haveOneRemoteEndpoint(List<HostAccess> members, MemberAccessByHost connections) {
        List<Optional<String>> endpoints = members.stream()
                .map(member -> connections.of(member).endpoint())
                .distinct()
                .toList();
        return endpoints.size() == 1
                && endpoints.getFirst().filter(url -> !Endpoint.isLocalUrl(url)).isPresent();
    }

    /** A member runs in one place, so two with one ID are in different clusters. */
    private static void requireOneCluster(ClusterState cluster, List<SnapshotHost> hosts) throws Failure {
        for (SnapshotHost one : hosts) {
            for (SnapshotHost other : hosts) {
                if (one.memberId(cluster) == other.memberId(cluster) && !one.isSameAs(other)) {
                    throw SnapshotSource.severalClusters(
                            "%s and %s run different members with the same member ID and cluster ID"
                                    .formatted(one.name, other.name));
                }
            }
        }
    }

    private long memberId(ClusterState cluster) {
        return cluster.on(name).orElseThrow().status().id();
    }

    boolean isSameAs(SnapshotHost other) {
        return unit.equals(other.unit) && machine.isSameAs(other.machine);
    }

    boolean mayBe(SnapshotHost other) {
        return machine.mayBe(other.machine);
    }

    /** Returns a short digest for file names. */
    String tag() {
        String identity =
                List.of(unit, machine.id(), new TreeSet<>(machine.addresses())).toString();
        return Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    }

    String describe() {
        return name
                + machine.addresses().stream()
                        .sorted()
                        .findFirst()
                        .map(address -> " at " + address)
                        .orElse("");
    }
}
