package dev.rappel.modules.etcd.cluster;

import static java.util.stream.Collectors.toMap;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Queries all members of a cluster in parallel. */
public final class ClusterQuery {
    private static final Duration PLAN_CACHE_TTL = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final MinorVersion LINEARIZABLE_LIST_SINCE = new MinorVersion(3, 5);

    private ClusterQuery() {}

    /**
     * Queries the cluster formed by the hosts in this host's partition, which is the group of hosts that the play
     * treats as one cluster. During planning, a recently cached result is reused.
     */
    public static ClusterState at(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return StrayMembers.ignoring(DefaultMembers.ignoringEmpty(includingDefaultMembers(host, connections)));
    }

    /**
     * Returns the hosts whose member has left the cluster to bootstrap its own, each with its entry in the cluster's
     * member list. {@link #at} reports them as unresponsive.
     */
    public static Map<String, ListedMember> strayMembers(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return StrayMembers.in(DefaultMembers.ignoringEmpty(includingDefaultMembers(host, connections)));
    }

    /**
     * Whether this host runs only a default member, the empty single-member cluster that a distribution's etcd
     * package starts on installation.
     */
    public static boolean runsEmptyDefaultMember(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        ClusterState state = includingDefaultMembers(host, connections);
        return state.on(host.name()).isPresent()
                && DefaultMembers.ignoringEmpty(state).on(host.name()).isEmpty();
    }

    /**
     * Like {@link #at}, but reports the empty member started by a distribution's etcd package as a separate cluster.
     */
    static ClusterState includingDefaultMembers(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        if (!host.isPlanning()) {
            return of(host.partitionHosts(), connections);
        }
        List<String> names =
                host.partitionHosts().stream().map(HostAccess::name).toList();
        List<MemberAccess> each =
                host.partitionHosts().stream().map(connections::of).toList();
        Recent recent = host.connectionCache().get(new RecentKey(each), names, Recent.class, _ -> true, Recent::new);
        return recent.of(() -> of(host.partitionHosts(), connections));
    }

    /**
     * Connects to a member that can serve cluster-wide requests. Uses the member on this host unless it is a learner.
     */
    public static EtcdClient voter(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return MemberConnector.open(at(host, connections).voterHost(host), connections);
    }

    private record RecentKey(List<MemberAccess> each) {}

    /** A query of the cluster's state. */
    @FunctionalInterface
    public interface StateQuery {
        ClusterState query() throws Failure, InterruptedException;
    }

    /** Caches the latest cluster state for the tasks of one plan. */
    private static final class Recent implements AutoCloseable {
        private final ReentrantLock lock = new ReentrantLock();
        private Optional<ClusterState> seen = Optional.empty();
        private long at;

        ClusterState of(StateQuery stateQuery) throws Failure, InterruptedException {
            lock.lockInterruptibly();
            try {
                if (seen.isEmpty() || System.nanoTime() - at > PLAN_CACHE_TTL.toNanos()) {
                    at = System.nanoTime();
                    seen = Optional.of(stateQuery.query());
                }
                return seen.get();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {}
    }

    /** Queries the members on these hosts. */
    public static ClusterState of(List<HostAccess> hosts, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return new ClusterState(
                Parallel.all(
                        hosts,
                        h -> queryMember(h.name(), () -> MemberConnector.open(h, connections), Optional.empty())),
                units(hosts, connections));
    }

    /**
     * Queries another member at its client URL, through the connection to a host of its cluster.
     */
    static MemberReport remote(
            HostAccess via, MemberAccess access, ListedMember member, String url, String clusterVersion)
            throws InterruptedException {
        return queryMember(member.name(), () -> MemberConnector.remote(via, access, url), Optional.of(clusterVersion));
    }

    private static Map<String, String> units(List<HostAccess> hosts, MemberAccessByHost connections) {
        return hosts.stream()
                .collect(toMap(HostAccess::name, h -> connections.of(h).unit()));
    }

    /**
     * Whether the member's etcd version serves the member list linearizably. Such versions also report alarms in
     * their status.
     */
    private static boolean listsWithQuorum(MemberStatus status) {
        return MinorVersion.parse(status.version())
                .filter(v -> v.compareTo(LINEARIZABLE_LIST_SINCE) >= 0)
                .isPresent();
    }

    /**
     * Queries one member, returning a {@link MemberReport.Unresponsive} instead of throwing if it fails.
     */
    private static MemberReport queryMember(
            String host, Parallel.Piece<EtcdClient> connector, Optional<String> clusterVersion)
            throws InterruptedException {
        try (EtcdClient rpc = connector.run()) {
            MemberStatus status = rpc.status();
            String version = clusterVersion.isPresent() ? clusterVersion.get() : rpc.clusterVersion();
            List<ListedMember> members = List.of();
            List<MemberAlarm> alarms = List.of();
            Optional<MemberReport.ReadFailure> readFailure = Optional.empty();
            try {
                if (status.learner()) {
                    // A learner serves only local requests.
                    var _ = rpc.serializableRead(READ_TIMEOUT);
                } else if (listsWithQuorum(status)) {
                    members = rpc.members(READ_TIMEOUT);
                    // Listing alarms is a Raft proposal, which every member writes to disk.
                    alarms = status.errors().isEmpty() ? List.of() : rpc.alarms();
                } else {
                    rpc.linearizableRead(READ_TIMEOUT);
                    members = rpc.members();
                    alarms = rpc.alarms();
                }
            } catch (Failure e) {
                readFailure = Optional.of(
                        new MemberReport.ReadFailure(MemberReason.of(e), e.why().isEmpty() ? e.what() : e.why()));
            }
            return new MemberReport.Answered(host, status, version, members, alarms, readFailure);
        } catch (Failure e) {
            // Without the host's name, so that members that are down for one cause are reported together.
            String why = e.is(MemberReason.NOT_RUNNING) ? "etcd is not running: " + e.why() : e.getMessage();
            return new MemberReport.Unresponsive(host, MemberReason.of(e), why, e.help());
        }
    }
}
