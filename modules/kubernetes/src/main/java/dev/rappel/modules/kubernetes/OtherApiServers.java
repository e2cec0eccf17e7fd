package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The other API servers of a cluster.
 *
 * @param servers those in the play, by host, and those found as peers of a stacked etcd member, by address
 * @param unreachable the hosts of the play that could not be queried
 */
record OtherApiServers(List<Server> servers, List<String> unreachable) {
    private static final int MAX_PARALLEL_QUERIES = 20;
    private static final String ETCD_ONLY =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(OtherApiServers.class, "etcd-only.sh");

    /**
     * Another API server.
     *
     * @param inPlay whether its host is in the play, so that {@code probe.local()} describes it
     */
    record Server(ReadinessProbe probe, boolean inPlay) {}

    private record Reply(HostAccess host, boolean reached, Optional<ApiServerHost> server) {}

    static OtherApiServers find(HostAccess host, ApiServerHost own) throws InterruptedException {
        List<HostAccess> hosts = host.partitionHosts().stream()
                .filter(other -> !other.name().equals(host.name()))
                .toList();
        List<Server> servers = new ArrayList<>();
        List<String> unreachable = new ArrayList<>(host.unreachableHosts());
        Set<String> knownAddresses = new HashSet<>(own.addresses());
        List<HostAccess> withoutServer = new ArrayList<>();
        Parallel parallel = new Parallel(MAX_PARALLEL_QUERIES);
        for (Reply reply : parallel.each(hosts, OtherApiServers::query)) {
            if (!reply.reached()) {
                unreachable.add(reply.host().name());
            } else if (reply.server().isEmpty()) {
                withoutServer.add(reply.host());
            }
            reply.server().filter(own::mayShareClusterWith).ifPresent(server -> {
                servers.add(new Server(ReadinessProbe.of(reply.host(), server), true));
                knownAddresses.addAll(server.addresses());
            });
        }
        // In a stacked cluster a member is assumed to have an API server beside it, also on hosts that -l excludes.
        if (own.usesOnlyLocalEtcd() && !knownAddresses.containsAll(own.etcdPeers())) {
            parallel.each(withoutServer, OtherApiServers::addressesIfOnlyEtcd).forEach(knownAddresses::addAll);
            own.etcdPeers().stream()
                    .filter(knownAddresses::add)
                    .forEach(
                            address -> servers.add(new Server(new ReadinessProbe(address, host, own, address), false)));
        }
        return new OtherApiServers(servers, unreachable);
    }

    private static Reply query(HostAccess host) throws InterruptedException {
        try {
            return new Reply(host, true, ApiServerHost.query(host));
        } catch (Failure failure) {
            return new Reply(host, false, Optional.empty());
        }
    }

    /** Returns the addresses of a host that is known to have no control plane; empty for any other host. */
    private static List<String> addressesIfOnlyEtcd(HostAccess host) throws InterruptedException {
        try {
            return KeywordLines.parse(
                            SafetyQuery.of("for a control plane", ETCD_ONLY).output(host))
                    .all("address");
        } catch (Failure unknown) {
            return List.of();
        }
    }
}
