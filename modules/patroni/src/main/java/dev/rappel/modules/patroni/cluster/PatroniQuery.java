package dev.rappel.modules.patroni.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniProcess;
import dev.rappel.modules.patroni.host.Postmaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Queries a cluster from the host of one of its members. */
public record PatroniQuery(HostAccess host, PatroniProcess process, PatroniSettings settings) {
    private static final Duration CATCH_UP_INTERVAL = Duration.ofMillis(100);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    public PatroniApi api() {
        return new PatroniApi(host, process, settings);
    }

    /**
     * Queries the leader, and then the replicas.
     *
     * @throws Failure if the member does not answer, cannot reach its DCS, or has not registered there
     */
    public ClusterView now() throws Failure, InterruptedException {
        PatroniApi api = api();
        JsonNode cluster = api.get("/cluster");
        List<ClusterMember> listed = cluster.path("members")
                .valueStream()
                .map(listing -> new ClusterMember(listing, Optional.empty()))
                .toList();
        if (listed.stream().noneMatch(member -> member.name().equals(process.name()))) {
            throw Failure.of(Failure.Kind.FAILED, "the cluster does not list a member named " + process.name());
        }
        DynamicConfig config = new DynamicConfig(api.get("/config"));
        List<ClusterMember> members = new ArrayList<>(
                Parallel.all(listed.stream().filter(ClusterMember::isLeader).toList(), leader -> query(api, leader)));
        Optional<PatroniStatus> leader = members.stream().findFirst().flatMap(ClusterMember::status);
        members.addAll(Parallel.all(
                listed.stream().filter(member -> !member.isLeader()).toList(),
                replica -> queryReplica(api, replica, leader)));
        return withServers(new ClusterView(
                process.name(),
                members,
                config,
                cluster.path("pause").asBoolean(false),
                cluster.has("scheduled_switchover")));
    }

    private ClusterView withServers(ClusterView view) throws Failure, InterruptedException {
        List<PatroniQuery> reachable = new ArrayList<>(List.of(this));
        if (view.others().stream().anyMatch(view::needsInspection)) {
            reachable.addAll(reachablePeers());
        }
        return view.withMembers(Parallel.all(view.members(), member -> {
            Optional<PatroniQuery> local = reachable.stream()
                    .filter(query -> query.process.name().equals(member.name()))
                    .findFirst();
            return local.isPresent() && view.needsInspection(member)
                    ? new ClusterMember(
                            member.listing(), member.status(), local.get().server())
                    : member;
        }));
    }

    /** Inspects this host's server; empty if it is not running or cannot be inspected. */
    public Optional<Postmaster> server() throws InterruptedException {
        try {
            return Postmaster.of(host, process);
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    /** Like {@link #now}, but first lets a switchover or a restart that is in progress finish. */
    public ClusterView settled() throws Failure, InterruptedException {
        Countdown time = new Countdown(host, settings.settleTimeout());
        while (true) {
            try {
                ClusterView view = now();
                if (view.problems().isEmpty() || time.isOver()) {
                    return view;
                }
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.FAILED || time.isOver()) {
                    throw failure;
                }
            }
            host.pause(POLL_INTERVAL);
        }
    }

    /** Queries a replica, giving one that streams the time to receive what the leader had written. */
    private ClusterMember queryReplica(PatroniApi api, ClusterMember listed, Optional<PatroniStatus> leader)
            throws Failure, InterruptedException {
        long position = leader.filter(status -> status.standbys().containsKey(listed.name())
                        || listed.source().isPresent())
                .map(PatroniStatus::replayed)
                .orElse(0L);
        Countdown time = new Countdown(host, settings.maxLag());
        ClusterMember replica = query(api, listed);
        while (replica.status().filter(status -> status.received() < position).isPresent() && !time.isOver()) {
            host.pause(CATCH_UP_INTERVAL);
            replica = query(api, listed);
        }
        return replica;
    }

    private static ClusterMember query(PatroniApi api, ClusterMember listed) throws Failure, InterruptedException {
        return new ClusterMember(
                listed.listing(), api.statusAt(listed.listing().path("api_url").asString("")));
    }

    /** Returns the pending changes to the limits of this host's server; empty if it is not running. */
    public List<LimitChange> limitChanges(DynamicConfig config) throws Failure, InterruptedException {
        return Postmaster.of(host, process)
                .map(postmaster -> LimitChange.of(postmaster, config))
                .orElse(List.of());
    }

    /** Returns a query for each member of this cluster that runs on another host of the play. */
    public List<PatroniQuery> peersInPlay() throws Failure, InterruptedException {
        return Parallel.all(otherHosts(), this::membersOn).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Like {@link #peersInPlay}, but omits the hosts that cannot be queried. */
    public List<PatroniQuery> reachablePeers() throws Failure, InterruptedException {
        return Parallel.all(otherHosts(), other -> {
                    try {
                        return membersOn(other);
                    } catch (Failure unreachable) {
                        return List.<PatroniQuery>of();
                    }
                })
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<HostAccess> otherHosts() {
        return host.partitionHosts().stream()
                .filter(other -> !other.name().equals(host.name()))
                .toList();
    }

    private List<PatroniQuery> membersOn(HostAccess other) throws Failure, InterruptedException {
        return HostInstances.query(other).processes().stream()
                .filter(peer -> peer.config().cluster().equals(process.config().cluster()))
                .map(peer -> new PatroniQuery(other, peer, settings))
                .toList();
    }
}
