package dev.rappel.modules.guards;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Runs a guard file's probe on the hosts of a member's peers. A peer that cannot be queried is left out. */
record PeerQuery(ServerQuery own, String unit) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONCURRENT = 16;

    /** What the server in a unit of a host has printed. */
    private record PeerView(String host, String unit, ClusterView view) {}

    private record PeerReply(List<PeerView> views, Duration time) {}

    /** Adds the peers' own answers to a member's view, if the file asks for that. */
    Sighting complete(Sighting sighting) throws InterruptedException {
        if (!own.file().document().probePeers() || !(sighting instanceof Sighting.Clustered(ClusterView view))) {
            return sighting;
        }
        // A cluster that is down is not guarded, so that finding needs the full deadline.
        return own.host()
                .silences()
                .insisting(
                        () -> withPeers(view.list()),
                        found -> found.cluster().filter(all -> !all.isDown()).isPresent());
    }

    private Sighting withPeers(MemberList printed) throws InterruptedException {
        MemberList list = printed;
        for (List<String> stage : stages(list.hostNames())) {
            if (!list.isComplete()) {
                list = merge(list, viewsOn(stage));
            }
        }
        return assess(list);
    }

    /**
     * Returns the cluster of a member that cannot be queried, as its peers see it. That needs one cluster among the
     * likely peers, with exactly one member that none of their hosts runs.
     */
    Optional<ClusterView> borrowView() throws InterruptedException {
        return own.host().silences().insisting(this::viewOfPeers, Optional::isPresent);
    }

    private Optional<ClusterView> viewOfPeers() throws InterruptedException {
        List<ClusterView> views = new ArrayList<>();
        for (List<String> stage : stages(Set.of())) {
            views.addAll(viewsOn(stage));
            if (views.stream().map(ClusterView::id).distinct().count() == 1) {
                MemberList list = merge(views.getFirst().list(), views);
                Set<String> located =
                        views.stream().map(view -> view.list().self()).collect(Collectors.toSet());
                List<String> missing = list.withAbsent().members().stream()
                        .map(ListedMember::name)
                        .filter(name -> !located.contains(name))
                        .toList();
                if (missing.size() == 1) {
                    String self = missing.contains(GuardReport.Member.UNNAMED)
                            ? unit + " on " + own.host().name()
                            : missing.getFirst();
                    return assess(list.seenFrom(self)).cluster();
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the cluster's members on the hosts that the play has yet to change. */
    Set<String> pendingMembers(String cluster) throws InterruptedException {
        HostAccess host = own.host();
        List<String> pending = host.partitionHosts().stream()
                .map(HostAccess::name)
                .filter(host::isPending)
                .limit(MAX_CONCURRENT)
                .toList();
        return viewsOn(pending).stream()
                .filter(view -> view.id().equals(cluster))
                .map(view -> view.list().self())
                .collect(Collectors.toSet());
    }

    /** Returns the other members of a cluster whose servers {@linkplain ServiceHistory#isNew are new}. */
    Set<String> newMembers(ClusterView cluster) throws InterruptedException {
        ServiceHistory history = ServiceHistory.of(own.host(), own.file().service());
        Set<String> found = new HashSet<>();
        Set<String> added = new HashSet<>();
        found.add(cluster.list().self());
        for (List<String> stage : stages(cluster.list().hostNames())) {
            if (found.containsAll(cluster.answering())) {
                break;
            }
            for (PeerView peer : serversOn(stage)) {
                if (peer.view().id().equals(cluster.id())) {
                    String name = peer.view().list().self();
                    found.add(name);
                    if (history.isNew(own.settings(), peer.host(), peer.unit())) {
                        added.add(name);
                    }
                }
            }
        }
        return added;
    }

    /** Returns the likely peers, and last the member's own host, which may run several members. */
    private List<List<String>> stages(Set<String> names) {
        List<List<String>> stages =
                new ArrayList<>(own.settings().likelyPeers(own.host().name(), names));
        stages.add(List.of(own.host().name()));
        return stages;
    }

    private static MemberList merge(MemberList list, List<ClusterView> peers) {
        MemberList merged = list;
        for (ClusterView peer : peers) {
            if (peer.id().equals(list.cluster())) {
                merged = merged.with(peer.self().listed());
            }
        }
        return merged;
    }

    private Sighting assess(MemberList list) {
        try {
            return new Sighting.Clustered(ClusterView.of(own.file(), list));
        } catch (Failure failure) {
            return new Sighting.Unknown(failure);
        }
    }

    private List<ClusterView> viewsOn(List<String> hosts) throws InterruptedException {
        return serversOn(hosts).stream().map(PeerView::view).toList();
    }

    private List<PeerView> serversOn(List<String> hosts) throws InterruptedException {
        List<PeerView> views = new ArrayList<>();
        for (List<String> concurrent :
                hosts.stream().gather(Gatherers.windowFixed(MAX_CONCURRENT)).toList()) {
            List<PeerReply> replies = new Parallel(MAX_CONCURRENT).each(concurrent, this::query);
            replies.forEach(reply -> views.addAll(reply.views()));
            own.time().add(Collections.max(replies.stream().map(PeerReply::time).toList()));
        }
        return views;
    }

    private PeerReply query(String name) throws InterruptedException {
        List<PeerView> views = new ArrayList<>();
        ProbeTime time = new ProbeTime();
        try {
            ServerQuery query = new ServerQuery(own.file(), own.settings(), connect(name), time);
            ServerProcesses processes = query.processes();
            for (String server : processes.running()) {
                if (!(name.equals(own.host().name()) && server.equals(unit))) {
                    query.probe(processes, server)
                            .sighting()
                            .cluster()
                            .ifPresent(view -> views.add(new PeerView(name, server, view)));
                }
            }
        } catch (Failure unreachable) {
            // Its members count as not answering.
        }
        return new PeerReply(views, time.take());
    }

    private HostAccess connect(String name) throws Failure, InterruptedException {
        Optional<HostAccess> inPlay = own.host().partitionHosts().stream()
                .filter(host -> host.name().equals(name))
                .findFirst();
        return inPlay.isPresent()
                ? inPlay.get()
                : own.host().silences().ask(name, () -> own.host().excludedHost(name, CONNECT_TIMEOUT));
    }
}
