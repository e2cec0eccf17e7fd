package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.cluster.clients.ClientFinder;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.RejectedClients;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Warns of the clients on the members' hosts that etcd rejects. */
final class ClientWarnings {
    private ClientWarnings() {}

    /** @param hosts those on which a member may be running */
    static List<StatusWarning> of(Etcd etcd, MemberDiscovery discovery, ClusterState cluster, List<HostAccess> hosts)
            throws InterruptedException {
        if (cluster.answered().isEmpty()) {
            return List.of();
        }
        Map<HostAccess, List<DependentClient>> clients = new LinkedHashMap<>();
        try {
            Parallel.all(hosts, each -> Map.entry(each, ClientFinder.on(each, ClientSettings.DEFAULTS)))
                    .forEach(found -> clients.put(found.getKey(), found.getValue()));
            if (clients.values().stream().allMatch(List::isEmpty)) {
                return List.of();
            }
            // A member that waits for a restart has not loaded the files that it has now.
            List<HostAccess> unchanged = new ArrayList<>();
            for (HostAccess each : hosts) {
                if (cluster.on(each.name()).isPresent()
                        && discovery
                                .on(each, etcd.on(each).access().unit())
                                .newer()
                                .isEmpty()) {
                    unchanged.add(each);
                }
            }
            return ClusterProblem.merged(new RejectedClients(etcd.connections(), cluster).among(clients, unchanged))
                    .stream()
                    .map(problem -> new StatusWarning(
                            StatusWarning.Kind.CLIENT_REJECTED,
                            List.of(),
                            problem.who() + ": " + problem.seen(),
                            problem.help()))
                    .toList();
        } catch (Failure failure) {
            // A host whose processes cannot be read already has a warning of its own.
            return clients.isEmpty()
                    ? List.of()
                    : List.of(new StatusWarning(
                            StatusWarning.Kind.UNCHECKED,
                            List.of(),
                            "the clients on the members' hosts could not be checked: " + failure.getMessage(),
                            failure.help()));
        }
    }
}
