package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Silences;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Queries all members of a cluster in parallel, in one round trip. Recent answers are shared.
 */
public final class ClusterQuery {
    /** How long the members' answers are {@linkplain HostAccess#share shared}. */
    private static final Duration LIFETIME = Duration.ofSeconds(3);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    /** As long as a guard waits by default. A defragmentation stalls a member for seconds. */
    private static final Duration MAX_STALL = Duration.ofSeconds(20);

    private static final String NOT_RUNNING = "etcd is not running: ";

    private static final String REPORT = "report";
    private static final String STATUS = "status";
    private static final String VERSION = "cluster version";

    private ClusterQuery() {}

    /**
     * Queries the cluster formed by the hosts in this host's partition, which is the group of hosts that the play
     * treats as one cluster.
     *
     * @throws Failure of kind REFUSED if the members that answer show a {@link ClusterSplit}
     */
    static ClusterState ofPlay(Etcd etcd, Wait wait) throws Failure, InterruptedException {
        return StrayMembers.ignoring(unsplit(etcd, wait));
    }

    /**
     * Returns the hosts whose member has left the cluster to bootstrap its own, each with its entry in the cluster's
     * member list. {@link Etcd#survey} reports them as unresponsive.
     */
    public static Map<String, ListedMember> strayMembers(Etcd etcd) throws Failure, InterruptedException {
        return StrayMembers.in(unsplit(etcd, Wait.FULL));
    }

    /** A cluster that was restored on a single host would otherwise be taken for a stray member, and be replaced. */
    private static ClusterState unsplit(Etcd etcd, Wait wait) throws Failure, InterruptedException {
        ClusterState state = DefaultMembers.ignoringEmpty(of(etcd.host().partitionHosts(), etcd.connections(), wait));
        if (state.isOneCluster()) {
            return state;
        }
        List<HostAccess> running = etcd.host().partitionHosts().stream()
                .filter(each -> state.on(each.name()).isPresent())
                .toList();
        Optional<ClusterSplit> split = ClusterSplit.in(state, RestoreHistory.ofRunning(running, etcd.connections()));
        if (split.isPresent()) {
            throw split.get().failure();
        }
        return state;
    }

    /**
     * Whether this host runs only a default member, the empty single-member cluster that a distribution's etcd
     * package starts on installation.
     */
    public static boolean runsEmptyDefaultMember(Etcd etcd) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        ClusterState state = of(host.partitionHosts(), etcd.connections(), Wait.FULL);
        return state.on(host.name()).isPresent()
                && DefaultMembers.ignoringEmpty(state).on(host.name()).isEmpty();
    }

    /** A query of the cluster's state. */
    @FunctionalInterface
    public interface StateQuery {
        ClusterState query() throws Failure, InterruptedException;
    }

    /** Queries the members on these hosts. Several members are always asked together, so that their answers compare. */
    public static ClusterState of(List<HostAccess> hosts, MemberAccessByHost connections, Wait wait)
            throws Failure, InterruptedException {
        ClusterState state = shared(hosts, connections, wait, LIFETIME);
        // Both kinds of query share their answers, so a full one may have found a brief one's.
        boolean insists = wait == Wait.FULL || (wait == Wait.BRIEF && !state.hasQuorum());
        boolean askedBriefly = state.unresponsive().stream().anyMatch(MemberReport.Unresponsive::brief);
        if ((insists && askedBriefly) || (wait == Wait.FULL && hasOutlastedLeaderStall(state))) {
            return shared(hosts, connections, Wait.FULL, Duration.ZERO);
        }
        return state;
    }

    /** The followers' reads time out while their leader stalls, and its own answer may have come after that. */
    private static boolean hasOutlastedLeaderStall(ClusterState state) {
        List<Optional<MemberReport.ReadFailure>> reads = state.answered().stream()
                .map(MemberReport.Answered::readFailure)
                .toList();
        return state.unresponsive().isEmpty()
                && reads.stream().anyMatch(Optional::isEmpty)
                && reads.stream().flatMap(Optional::stream).anyMatch(read -> read.reason() == MemberReason.TIMEOUT);
    }

    private static ClusterState shared(
            List<HostAccess> hosts, MemberAccessByHost connections, Wait wait, Duration lifetime)
            throws Failure, InterruptedException {

        if (hosts.size() <= 1) {
            return query(hosts, connections, wait, lifetime);
        }
        List<Question> questions = hosts.stream()
                .map(h -> Question.of(REPORT, new Etcd(h, connections)))
                .toList();
        return hosts.getFirst().share(questions, lifetime, () -> query(hosts, connections, wait, Duration.ZERO));
    }

    private static ClusterState query(
            List<HostAccess> hosts, MemberAccessByHost connections, Wait wait, Duration lifetime)
            throws Failure, InterruptedException {
        Map<String, MemberControls> controls = new ConcurrentHashMap<>();
        List<MemberReport> reports = Parallel.all(hosts, host -> {
            MemberReport report = report(new Etcd(host, connections), wait, lifetime);
            if (report instanceof MemberReport.Answered) {
                controls.put(host.name(), MemberConnector.controls(new Etcd(host, connections)));
            }
            return report;
        });
        return new ClusterState(reports, controls);
    }

    /** Returns the status of the host's member, which needs no quorum. */
    static MemberStatus status(Etcd etcd) throws Failure, InterruptedException {
        return ask(STATUS, etcd, EtcdClient::status);
    }

    /** Returns the cluster version as the host's member knows it, which needs no quorum. */
    public static String clusterVersion(Etcd etcd) throws Failure, InterruptedException {
        return ask(VERSION, etcd, EtcdClient::clusterVersion);
    }

    private static <T> T ask(String what, Etcd etcd, Parallel.Work<EtcdClient, T> call)
            throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        return host.share(Question.of(what, etcd), LIFETIME, () -> {
            try {
                return host.silences().awaitThroughStall(peer(etcd), MAX_STALL, () -> {
                    try (EtcdClient rpc = etcd.client()) {
                        return call.of(rpc);
                    }
                });
            } catch (Failure failure) {
                throw CrashLoopExplainer.explain(host, etcd.access().unit(), failure)
                        .orElse(failure);
            }
        });
    }

    /** Keeps a run's health check from using earlier answers. A plan may, because its run asks again. */
    public static void anew(HostAccess host) {
        if (!host.isPlanning()) {
            host.expireObservations();
        }
    }

    private static String peer(Etcd etcd) {
        return etcd.access().unit() + " on " + etcd.host().name();
    }

    private record Question(String what, String host, MemberAccess access) {
        static Question of(String what, Etcd etcd) {
            return new Question(what, etcd.host().name(), etcd.access());
        }
    }

    private static MemberReport report(Etcd etcd, Wait wait, Duration lifetime) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        Parallel.Piece<MemberReport> query = () -> queryMember(
                host.name(),
                etcd::client,
                rpc -> host.share(Question.of(STATUS, etcd), Duration.ZERO, rpc::status),
                rpc -> host.share(Question.of(VERSION, etcd), Duration.ZERO, rpc::clusterVersion));

        return host.share(
                Question.of(REPORT, etcd),
                lifetime,
                () -> unlessSilent(
                        host.silences(),
                        peer(etcd),
                        host.name(),
                        wait,
                        query,
                        failure ->
                                CrashLoopExplainer.explain(host, etcd.access().unit(), failure)));
    }

    /** Queries another member at its client URL, through the connection to a host of its cluster. */
    static MemberReport remote(
            HostAccess via, MemberAccess access, String name, String url, String clusterVersion, Wait wait)
            throws Failure, InterruptedException {
        Parallel.Piece<MemberReport> query = () -> queryMember(
                name, () -> MemberConnector.remote(via, access, url), EtcdClient::status, _ -> clusterVersion);
        return via.share(
                List.of(Question.of(REPORT, new Etcd(via, access)), name, url, clusterVersion, wait),
                LIFETIME,
                () -> unlessSilent(via.silences(), name + " at " + url, name, wait, query, _ -> Optional.empty()));
    }

    /**
     * Returns an {@link MemberReport.Unresponsive} instead of throwing if the query fails.
     *
     * @param crashLoop see {@link CrashLoopExplainer#explain}
     */
    private static MemberReport unlessSilent(
            Silences silences,
            String peer,
            String host,
            Wait wait,
            Parallel.Piece<MemberReport> query,
            Parallel.Work<Failure, Optional<Failure>> crashLoop)
            throws Failure, InterruptedException {
        Optional<Failure> silence = wait == Wait.FULL ? Optional.empty() : silences.checkBriefly(peer, query);
        try {
            if (silence.isPresent()) {
                return unresponsive(host, silence.get(), true);
            }
            return silences.awaitThroughStall(peer, wait == Wait.FULL ? MAX_STALL : Duration.ZERO, query);
        } catch (Failure e) {
            return crashLoop
                    .of(e)
                    .<MemberReport>map(crash -> new MemberReport.Unresponsive(
                            host, MemberReason.of(e), NOT_RUNNING + crash.why(), crash.help(), false, true))
                    .orElseGet(() -> unresponsive(host, e, false));
        }
    }

    private static MemberReport unresponsive(String host, Failure e, boolean brief) {
        // Without the host's name, so that members that are down for one cause are reported together.
        String why = e.is(MemberReason.NOT_RUNNING) ? NOT_RUNNING + e.why() : e.getMessage();
        MemberReason reason = MemberReason.of(e);
        String help =
                reason == MemberReason.LOGIN_NEEDED && e.help().isEmpty() ? AuthStatus.CREDENTIALS_HELP : e.help();
        return new MemberReport.Unresponsive(host, reason, why, help, brief);
    }

    /**
     * Whether the member's etcd version serves the member list linearizably. Such versions also report alarms in
     * their status.
     */
    private static boolean listsWithQuorum(MemberStatus status) {
        return MinorVersion.parse(status.version())
                .filter(EtcdVersions.LINEARIZABLE_MEMBER_LIST::includes)
                .isPresent();
    }

    private static MemberReport queryMember(
            String host,
            Parallel.Piece<EtcdClient> connector,
            Parallel.Work<EtcdClient, MemberStatus> askStatus,
            Parallel.Work<EtcdClient, String> askVersion)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = connector.run();
                Parallel.Pending<String> clusterVersion = Parallel.start(() -> askVersion.of(rpc));
                Parallel.Pending<List<ListedMember>> listed = Parallel.start(() -> {
                    rpc.awaitConnection(); // which must not count against the timeout of the read
                    return rpc.members(READ_TIMEOUT);
                })) {
            MemberStatus status = askStatus.of(rpc);
            String version = clusterVersion.get();
            List<ListedMember> members = List.of();
            List<MemberAlarm> alarms = List.of();
            Optional<MemberReport.ReadFailure> readFailure = Optional.empty();
            try {
                if (status.learner()) {
                    // A learner serves only local requests.
                    var _ = rpc.serializableRead(READ_TIMEOUT);
                } else if (listsWithQuorum(status)) {
                    members = listed.get();
                    // Listing alarms is a Raft proposal, which every member writes to disk.
                    alarms = status.errors().isEmpty() ? List.of() : rpc.alarms();
                } else {
                    // The list is local, and only current after a linearizable read.
                    rpc.linearizableRead(READ_TIMEOUT);
                    members = rpc.members();
                    alarms = rpc.alarms();
                }
            } catch (Failure e) {
                readFailure = Optional.of(
                        new MemberReport.ReadFailure(MemberReason.of(e), e.why().isEmpty() ? e.what() : e.why()));
            }
            return new MemberReport.Answered(host, status, version, members, alarms, readFailure);
        }
    }
}
