package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a member's connection to a peer, according to its metrics. It shows whether the cluster considers the
 * peer alive, independently of SSH and of the peer's client port.
 *
 * @param connected whether a raft stream to the peer is open
 * @param receivedBytes the total size of the raft messages received from the peer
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

    /** Returns a voter among {@code suspects} that is still in contact with the healthy members. */
    static Optional<ListedMember> findHeard(
            Etcd etcd, ClusterState cluster, List<ListedMember> suspects, Duration timeout)
            throws Failure, InterruptedException {
        List<HostAccess> witnesses = cluster.voters(etcd.host().partitionHosts());
        List<ListedMember> voters =
                suspects.stream().filter(member -> !member.learner()).toList();
        if (witnesses.isEmpty() || voters.isEmpty()) {
            return Optional.empty();
        }
        // A stray member accepts its former peers' connections, but does not vote.
        Collection<ListedMember> strays = ClusterQuery.strayMembers(etcd).values();
        return findHeard(
                etcd.host(),
                () -> read(witnesses, etcd.connections()),
                voters.stream().filter(voter -> !strays.contains(voter)).toList(),
                timeout);
    }

    /**
     * Polls the metrics for a suspect that still sends messages or stays connected. Both metrics are needed, because
     * a member that refuses incoming connections appears disconnected while it still sends, and a dead host appears
     * connected until its streams time out.
     *
     * @param timeout how long a peer must stay connected without sending to count as alive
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
            host.reportProgress("waiting for %s to disconnect from its peers (%d/%ds)"
                    .formatted(MembersToRemove.name(connected.get()), waited.toSeconds(), timeout.toSeconds()));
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
            try (EtcdClient client = new Etcd(witness, connections).client()) {
                metrics.put(witness.name(), client.metrics());
            }
        }
        return metrics;
    }

    /**
     * Returns the error for a member that cannot be removed as lost because it is still in contact with its peers.
     */
    static Failure notLost(ListedMember member) {
        return Failure.of(
                        Failure.Kind.REFUSED,
                        "%s is not lost: its peers still receive messages from it or are connected to it, but it cannot be queried on a host of this play"
                                .formatted(MembersToRemove.names(List.of(member))))
                .help("restore SSH access to its host and include that host in the play; to remove it as lost, stop"
                        + " etcd there or power the host off first");
    }
}
