package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The cluster of a {@link DownMember}, as a peer describes it.
 *
 * @param member stands for the member that is down: it has that member's host, and the peer answers its queries
 * @param hosts always includes the host of the member that is down
 */
public record DownMemberCluster(AffectedMember member, MemberHosts hosts) {
    private record Peer(AffectedMember member, ServiceCluster cluster) {}

    /** Returns empty if no cluster with a quorum is found that the member may belong to. */
    public static Optional<DownMemberCluster> find(Hosts hosts, MemberFinder finder, DownMember down)
            throws InterruptedException {
        return hosts.observations().silences().insisting(() -> search(hosts, finder, down), Optional::isPresent);
    }

    private static Optional<DownMemberCluster> search(Hosts hosts, MemberFinder finder, DownMember down)
            throws InterruptedException {
        Parallel parallel = new Parallel(LikelyPeers.MAX_GROUP_SIZE);
        for (List<String> stage : LikelyPeers.of(finder, down.host(), Set.of())) {
            List<String> others =
                    stage.stream().filter(host -> !host.equals(down.host())).toList();
            // Hosts that run several clusters have the same unit for each.
            Optional<Peer> peer = parallel.each(others, host -> peersOn(hosts, finder, down, host)).stream()
                    .flatMap(List::stream)
                    .filter(found -> mayInclude(finder, found.cluster(), down.host()))
                    .min(Comparator.comparing(
                            found -> !found.member().member().unit().equals(down.unit())));
            if (peer.isPresent()) {
                return describe(hosts, finder, down, peer.get());
            }
        }
        return Optional.empty();
    }

    private static List<Peer> peersOn(Hosts hosts, MemberFinder finder, DownMember down, String name)
            throws InterruptedException {
        List<Peer> peers = new ArrayList<>();
        try {
            HostAccess host = MemberHosts.connect(hosts, name, down.privileges());
            for (AffectedMember member : finder.servingPeersOn(host, down)) {
                member.member()
                        .cluster(host)
                        .filter(ServiceCluster::needsReservation)
                        .ifPresent(cluster -> peers.add(new Peer(member, cluster)));
            }
        } catch (Failure unknown) {
            // Another peer may answer.
        }
        return peers;
    }

    /** A cluster is ruled out only if its names account for all members with other hosts. */
    private static boolean mayInclude(MemberFinder finder, ServiceCluster cluster, String host) {
        Inventory inventory = finder.play().names().inventory().orElseThrow();
        List<String> named = cluster.hostNames().stream()
                .flatMap(name -> inventory.hostsCalled(name).stream())
                .distinct()
                .toList();
        return named.contains(host) || named.size() < cluster.size();
    }

    private static Optional<DownMemberCluster> describe(Hosts hosts, MemberFinder finder, DownMember down, Peer peer)
            throws InterruptedException {
        MemberHosts found = MemberHosts.find(hosts, finder, peer.member(), peer.cluster(), List.of());
        if (!peer.member().member().isQueryable() && !found.isMajority(_ -> true)) {
            return Optional.empty();
        }
        SequencedMap<String, Integer> members = new LinkedHashMap<>(found.members());
        members.putIfAbsent(down.host(), 0);
        return Optional.of(new DownMemberCluster(
                new AffectedMember(down.service(), peer.member().member(), down.host(), down.privileges()),
                new MemberHosts(peer.cluster(), members)));
    }
}
