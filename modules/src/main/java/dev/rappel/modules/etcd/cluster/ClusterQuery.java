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

/** Asks all members of a cluster side by side. */
public final class ClusterQuery {
    private static final Duration PLANNED = Duration.ofSeconds(3);
    private static final Duration READ = Duration.ofSeconds(3);
    private static final MinorVersion LISTS = new MinorVersion(3, 5);

    private ClusterQuery() {}

    /**
     * The cluster of this host: all hosts that are changed together with it. While a plan is made,
     * what was seen just before does as well.
     */
    public static ClusterState at(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return DefaultMembers.ignoringEmpty(includingDefaultMembers(host, connections));
    }

    /** Whether this host runs only the empty member that a distribution's package starts. */
    public static boolean runsEmptyDefaultMember(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        ClusterState state = includingDefaultMembers(host, connections);
        return state.on(host.name()).isPresent()
                && DefaultMembers.ignoringEmpty(state).on(host.name()).isEmpty();
    }

    /** Like {@link #at}, but an empty default member is reported as the cluster that it is. */
    static ClusterState includingDefaultMembers(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        if (!host.isPlanning()) {
            return now(host, connections);
        }
        List<String> names = host.partitionHosts().stream().map(HostAccess::name).toList();
        List<MemberAccess> each = host.partitionHosts().stream().map(connections::of).toList();
        Recent recent =
                host.connectionCache()
                        .get(new RecentKey(each), names, Recent.class, _ -> true, Recent::new);
        return recent.of(() -> now(host, connections));
    }

    /**
     * Connects to a member that answers for the whole cluster: that of this host, or another one
     * where that is a learner.
     */
    public static EtcdClient voter(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return MemberConnector.open(at(host, connections).speaker(host), connections);
    }

    private record RecentKey(List<MemberAccess> each) {}

    private interface Look {
        ClusterState look() throws Failure, InterruptedException;
    }

    /** The last look, for the tasks of one plan. */
    private static final class Recent implements AutoCloseable {
        private final ReentrantLock lock = new ReentrantLock();
        private Optional<ClusterState> seen = Optional.empty();
        private long at;

        ClusterState of(Look look) throws Failure, InterruptedException {
            lock.lockInterruptibly();
            try {
                if (seen.isEmpty() || System.nanoTime() - at > PLANNED.toNanos()) {
                    at = System.nanoTime();
                    seen = Optional.of(look.look());
                }
                return seen.get();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {}
    }

    private static ClusterState now(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return of(host.partitionHosts(), connections);
    }

    /** Queries the members on these hosts. */
    public static ClusterState of(List<HostAccess> hosts, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return new ClusterState(
                Parallel.all(
                        hosts,
                        h ->
                                ask(
                                        h.name(),
                                        () -> MemberConnector.open(h, connections),
                                        Optional.empty())),
                units(hosts, connections));
    }

    /**
     * Queries another member at its client URL, through the connection to a host of its cluster.
     */
    static MemberReport remote(
            HostAccess via,
            MemberAccess access,
            ListedMember member,
            String url,
            String clusterVersion)
            throws InterruptedException {
        return ask(
                member.name(),
                () -> MemberConnector.remote(via, access, url),
                Optional.of(clusterVersion));
    }

    @FunctionalInterface
    private interface Connector {
        EtcdClient open() throws Failure, InterruptedException;
    }

    private static Map<String, String> units(
            List<HostAccess> hosts, MemberAccessByHost connections) {
        return hosts.stream().collect(toMap(HostAccess::name, h -> connections.of(h).unit()));
    }

    /**
     * Whether a member asks the quorum before it lists the members, as it does for a linearizable
     * read. It tells of alarms in its status, too.
     */
    private static boolean listsWithQuorum(MemberStatus status) {
        return MinorVersion.parse(status.version())
                .filter(v -> v.compareTo(LISTS) >= 0)
                .isPresent();
    }

    /** A member that cannot be asked is part of the answer. */
    private static MemberReport ask(
            String host, Connector connector, Optional<String> clusterVersion)
            throws InterruptedException {
        try (EtcdClient rpc = connector.open()) {
            MemberStatus status = rpc.status();
            String version =
                    clusterVersion.isPresent() ? clusterVersion.get() : rpc.clusterVersion();
            List<ListedMember> members = List.of();
            List<MemberAlarm> alarms = List.of();
            Optional<MemberReport.ReadFailure> trouble = Optional.empty();
            try {
                if (status.learner()) {
                    // Before it is promoted it answers nothing for the cluster, only for itself.
                    var _ = rpc.ownRead(READ);
                } else if (listsWithQuorum(status)) {
                    members = rpc.members(READ);
                    // To list them is a proposal to the cluster, which writes it to every disk.
                    alarms = status.errors().isEmpty() ? List.of() : rpc.alarms();
                } else {
                    rpc.linearizableRead(READ);
                    members = rpc.members();
                    alarms = rpc.alarms();
                }
            } catch (Failure e) {
                trouble =
                        Optional.of(
                                new MemberReport.ReadFailure(
                                        MemberReason.of(e),
                                        e.why().isEmpty() ? e.what() : e.why()));
            }
            return new MemberReport.Answered(host, status, version, members, alarms, trouble);
        } catch (Failure e) {
            return new MemberReport.Silent(host, MemberReason.of(e), e.getMessage(), e.help());
        }
    }
}
