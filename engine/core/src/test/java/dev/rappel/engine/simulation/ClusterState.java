package dev.rappel.engine.simulation;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of all hosts.
 *
 * @param dataUpgraded whether all members have run the new binary at once, after which the old one cannot read their data
 * @param rewritesConfig whether a change of leader makes the running members rewrite {@link HostState#CONFIG}
 */
record ClusterState(SortedMap<String, HostState> hosts, String leader, boolean dataUpgraded, boolean rewritesConfig) {
    static ClusterState initial(Scenario scenario) {
        SortedMap<String, HostState> hosts = new TreeMap<>();
        scenario.hosts().forEach(host -> hosts.put(host, HostState.initial()));
        return new ClusterState(hosts, scenario.leader(), false, scenario.rewritesConfig());
    }

    HostState host(String name) {
        return hosts.get(name);
    }

    /** Whether a majority would be serving without this member. */
    boolean hasQuorumWithout(String member) {
        return servingPeers(member).count() > hosts.size() / 2;
    }

    Stream<String> servingPeers(String member) {
        return hosts.keySet().stream()
                .filter(peer -> !peer.equals(member) && host(peer).isServing());
    }

    boolean canReadData(String binary) {
        return !dataUpgraded || !binary.equals(HostState.OLD_BINARY);
    }

    /** Returns a host's state after an attempt to start its member. */
    HostState started(HostState host) {
        boolean fails = host.serviceFiles().containsValue(HostState.FAILS_TO_START)
                || !canReadData(host.file(HostState.BINARY));
        return fails ? host.crashed() : host.started();
    }

    Operation boot(String name) {
        return new Operation(
                Operation.Kind.BOOT,
                name,
                "",
                "",
                true,
                host(name),
                started(host(name).rebooted()));
    }

    ClusterState after(Operation operation) {
        SortedMap<String, HostState> next = new TreeMap<>(hosts);
        next.put(operation.host(), operation.after());
        String nextLeader = operation.kind() == Operation.Kind.TRANSFER_LEADERSHIP ? operation.subject() : leader;
        if (!next.get(nextLeader).isServing()) {
            nextLeader = servingPeers(nextLeader).findFirst().orElse(nextLeader);
        }
        if (rewritesConfig && !nextLeader.equals(leader)) {
            next.replaceAll((_, host) -> host.withRewrittenConfig());
        }
        boolean allNew = next.values().stream()
                .allMatch(host -> HostState.NEW_BINARY.equals(host.loaded().get(HostState.BINARY)));
        return new ClusterState(next, nextLeader, dataUpgraded || allNew, rewritesConfig);
    }
}
