package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one member's metrics say about a peer. This is the cluster's own view of who is alive, and
 * does not depend on SSH or on the peer's client port.
 *
 * @param connected whether a raft stream to the peer is open
 * @param receivedBytes the size of all raft messages received from it
 */
record PeerContact(boolean connected, double receivedBytes) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Returns the metrics of each healthy member, by host. */
    @FunctionalInterface
    interface Metrics {
        Map<String, String> read() throws Failure, InterruptedException;
    }

    static PeerContact parse(String metrics, long peer) {
        String id = MemberStatus.hex(peer);
        return new PeerContact(
                sum(metrics, "etcd_network_active_peers", "Remote", id) > 0,
                sum(metrics, "etcd_network_peer_received_bytes_total", "From", id));
    }

    private static double sum(String metrics, String name, String label, String value) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + "{") && line.contains(label + "=\"" + value + "\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Returns a voter among {@code suspects} that the healthy members still hear. */
    static Optional<ListedMember> findHeard(
            HostAccess host,
            MemberAccessByHost connections,
            ClusterState cluster,
            List<ListedMember> suspects,
            Duration timeout)
            throws Failure, InterruptedException {
        List<HostAccess> witnesses = cluster.voters(host.partitionHosts());
        List<ListedMember> voters =
                suspects.stream().filter(member -> !member.learner()).toList();
        return witnesses.isEmpty() || voters.isEmpty()
                ? Optional.empty()
                : findHeard(host, () -> read(witnesses, connections), voters, timeout);
    }

    /**
     * Neither metric is enough alone. A member that refuses incoming connections counts as
     * disconnected while it still sends, and a dead host counts as connected until its streams time
     * out.
     *
     * @param timeout how long a peer may be connected but silent before it counts as alive
     */
    static Optional<ListedMember> findHeard(
            HostAccess host, Metrics metrics, List<ListedMember> suspects, Duration timeout)
            throws Failure, InterruptedException {
        Map<String, String> first = metrics.read();
        for (Duration waited = POLL_INTERVAL; ; waited = waited.plus(POLL_INTERVAL)) {
            host.pause(POLL_INTERVAL);
            Map<String, String> now = metrics.read();
            Optional<ListedMember> sending = suspects.stream()
                    .filter(member -> hasSent(first, now, member.id()))
                    .findFirst();
            if (sending.isPresent()) {
                return sending;
            }
            Optional<ListedMember> connected = suspects.stream()
                    .filter(member -> now.values().stream()
                            .anyMatch(text -> parse(text, member.id()).connected()))
                    .findFirst();
            if (connected.isEmpty() || waited.compareTo(timeout) >= 0) {
                return connected;
            }
            host.reportProgress("waiting (%d/%ds): %s is still connected to its peers"
                    .formatted(waited.toSeconds(), timeout.toSeconds(), MembersToRemove.name(connected.get())));
        }
    }

    private static boolean hasSent(Map<String, String> before, Map<String, String> after, long peer) {
        return after.entrySet().stream()
                .anyMatch(witness -> parse(witness.getValue(), peer).receivedBytes()
                        > parse(before.getOrDefault(witness.getKey(), witness.getValue()), peer)
                                .receivedBytes());
    }

    private static Map<String, String> read(List<HostAccess> witnesses, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Map<String, String> metrics = new HashMap<>();
        for (HostAccess witness : witnesses) {
            try (EtcdClient client = MemberConnector.open(witness, connections)) {
                metrics.put(witness.name(), client.metrics());
            }
        }
        return metrics;
    }

    /** The refusal to treat a member that its peers hear as lost. */
    static Failure notLost(ListedMember member) {
        return Failure.of(
                        Failure.Kind.REFUSED,
                        "%s is not lost: its peers still hear it, but it cannot be queried on a host of this play"
                                .formatted(MembersToRemove.names(List.of(member))))
                .help("restore SSH access to its host and include that host in the play; to remove it as lost, stop"
                        + " etcd there or power the host off first");
    }
}
