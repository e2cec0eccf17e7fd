package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.leadership.ClientHold;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.change.restart.CrashLoopWatch;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.cluster.quorum.PeerRecovery;
import dev.rappel.modules.etcd.cluster.quorum.QuorumRules;
import dev.rappel.modules.etcd.guard.UnqueriedClusterRules.Cause;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An etcd member that is about to be interrupted, or that has been.
 *
 * @param owner the unit of the Kubernetes distribution that contains or restarts it
 * @param status its status before the interruption; empty if it did not respond
 * @param refusal the error if the member responds but rejects reads, in which case it also rejects a leadership
 *     transfer
 * @param cluster the cluster ID; empty if no member could be queried
 * @param crashes detects a crash loop during startup; empty if the member is run by neither systemd nor a kubelet
 * @param peers the peer connections that worked right before the interruption
 * @param formerPeers the IDs of the other members; cleared once it is back, because later tasks may remove them
 * @param pids its processes before the interruption
 * @param mustServe whether it has to serve again although its earlier status is unknown
 * @param hangs whether it answered at neither its client port nor its peer port when it was found
 */
record GuardedMember(
        String unit,
        Optional<String> owner,

        MemberAccessByHost connections,
        EtcdGuardSettings settings,
        Optional<MemberStatus> status,
        Optional<String> refusal,
        Optional<Long> cluster,
        Optional<CrashLoopWatch> crashes,
        AtomicReference<@Nullable PeerConnections> peers,
        Set<Long> formerPeers,
        List<String> pids,
        boolean mustServe,
        boolean hangs)
        implements ServiceMember {
    private static final NoteKind LEARNER = new NoteKind("etcd-learner");
    private static final Duration NOTIFICATION_DELAY = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SPLIT_CHECK_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_STATE_AGE = Duration.ofMillis(500);

    /** The errors that prove a member is not serving, as opposed to rejecting this client. */
    private static final Set<MemberReason> NOT_SERVING =
            EnumSet.of(MemberReason.TIMEOUT, MemberReason.NO_LEADER, MemberReason.CONNECTION_REFUSED);

    /**
     * Queries a running member. Returns empty if the member is known not to be part of a quorum. Such members are not
     * guarded, because a rolling restart would wait forever for the first of them to serve.
     */
    static Optional<GuardedMember> find(Etcd etcd, HostMembers.Server member, EtcdGuardSettings settings)
            throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        Countdown time = new Countdown(host, settings.quorumTimeout());
        while (true) {
            ClusterState state;
            Optional<MemberStatus> status;
            Optional<String> refusal;
            try (Parallel.Pending<Optional<String>> read = Parallel.start(() -> refusal(etcd))) {
                ClusterState own = etcd.survey(Scope.MEMBER, Wait.FULL);
                state = own.listed().isEmpty() ? etcd.survey(Scope.CLUSTER, Wait.BRIEF) : own;
                status = state.on(host.name()).map(MemberReport.Answered::status);
                refusal = status.isPresent() && !state.listed().isEmpty() ? read.get() : Optional.empty();
            }
            Problem problem = Problem.of(state, host);
            // A member that is only slow for its clients still votes, and then its peer port answers.
            boolean hangs = status.isEmpty()
                    && problem.isHang(etcd.access())
                    && PeerCensus.listedByPeerPort(host, etcd.access().unit()).isEmpty();
            GuardedMember found = new GuardedMember(
                    member.unit(),
                    member.owner(),
                    etcd.connections(),
                    settings,
                    status.filter(_ -> refusal.isEmpty()),
                    refusal,
                    state.answered().stream()
                            .map(answered -> answered.status().cluster())
                            .findFirst(),
                    member.supervisor().map(supervisor -> new CrashLoopWatch(member.unit(), supervisor)),
                    new AtomicReference<>(),
                    MemberListCheck.peersOf(state, status),
                    member.pids(),
                    false,
                    hangs);
            if (!state.listed().isEmpty() || !NOT_SERVING.contains(problem.reason())) {
                return Optional.of(found);
            }
            if (PeerCensus.take(etcd, state).provesNoQuorum(member.state() == HostMembers.State.ACTIVE)) {
                return Optional.empty();
            }
            if (status.filter(reported -> reported.leader() == 0).isEmpty()) {
                return Optional.of(found);
            }
            if (time.isOver()) {
                return Optional.empty(); // longer than any election
            }
            host.reportProgress("waiting for " + host.name() + " to find a leader " + time);
            host.pause(RETRY_INTERVAL);
        }
    }

    /** Returns a member that was interrupted earlier, without querying it. */
    static GuardedMember interrupted(
            HostMembers.Server member,
            Optional<Long> cluster,
            MemberAccessByHost connections,
            EtcdGuardSettings settings) {
        return new GuardedMember(
                member.unit(),
                member.owner(),
                connections,
                settings,
                Optional.empty(),
                Optional.empty(),
                cluster,
                member.supervisor().map(supervisor -> new CrashLoopWatch(member.unit(), supervisor)),
                new AtomicReference<>(),
                ConcurrentHashMap.newKeySet(),
                member.pids(),
                true,
                false);
    }

    /**
     * Returns the error if the member rejects a read for lack of credentials. With authentication enabled, a client
     * certificate may only be authorized to list the members.
     */
    private static Optional<String> refusal(Etcd etcd) throws InterruptedException {
        try (EtcdClient rpc = etcd.client()) {
            var _ = rpc.serializableRead(READ_TIMEOUT);
            return Optional.empty();
        } catch (Failure failure) {
            return MemberReason.of(failure) == MemberReason.LOGIN_NEEDED
                    ? Optional.of(failure.why())
                    : Optional.empty();
        }
    }

    /** Why a member did not return the member list. */
    private record Problem(MemberReason reason, String text, String remedy) {
        Problem(MemberReason reason, String text) {
            this(reason, text, UnqueriedClusterRules.remedy(reason));
        }

        /** An endpoint that the operator has set may be wrong, but not one from the member's own options. */
        boolean isHang(MemberAccess access) {
            return reason == MemberReason.TIMEOUT && access.endpoint().isEmpty();
        }

        static Problem of(ClusterState state, HostAccess host) {
            Optional<Problem> unresponsive = state.unresponsive().stream()
                    .filter(report -> report.host().equals(host.name()))
                    .map(report -> report.crashing()
                            ? new Problem(report.reason(), report.why(), report.help())
                            : new Problem(report.reason(), report.why()))
                    .findFirst();
            return unresponsive
                    .or(() -> state.on(host.name())
                            .map(answered -> answered.status().leader() == 0
                                    ? new Problem(MemberReason.NO_LEADER, "it has no leader")
                                    : answered.readFailure()
                                            .map(failure -> new Problem(failure.reason(), failure.why()))
                                            .orElse(new Problem(
                                                    MemberReason.LEARNER, "a learner cannot list the members"))))
                    .orElse(new Problem(MemberReason.UNKNOWN, "it does not respond"));
        }
    }

    @Override
    public Optional<String> clusterId() {
        return cluster.map(MemberStatus::hex);
    }

    @Override
    public boolean isQueryable() {
        return status.isPresent();
    }

    /** Whether the member had no leader when it was found, hung, or did not respond although its peers did. */
    boolean isKnownNotToServe() {
        return status.map(reported -> reported.leader() == 0)
                .orElse(hangs || (refusal.isEmpty() && cluster.isPresent()));
    }

    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) throws Failure, InterruptedException {
        ClusterState state = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        if (state.listed().isEmpty()) {
            return Optional.of(PeerCensus.take(new Etcd(host, connections), state))
                    .filter(PeerCensus::identified)
                    .map(census -> new ServiceCluster(census.size(), census.names(), Optional.empty()));
        }
        Set<String> names = new HashSet<>();
        for (ListedMember member : state.listed()) {
            names.add(member.name());
            for (String url : member.peerUrls()) {
                if (url.startsWith("http") && !Endpoint.isLocalUrl(url)) {
                    names.add(Endpoint.Url.parse(url).host());
                }
            }
        }
        Optional<ClusterLease> lease =
                refusal.isEmpty() ? Optional.of(EtcdLease.of(new Etcd(host, connections), state)) : Optional.empty();
        return Optional.of(new ServiceCluster(state.listed().size(), names, lease));
    }

    @Override
    public Optional<Script> leftoverRemoval() {
        return Optional.of(ClientHold.leftoverRemoval());
    }

    @Override
    public boolean isClusterConfinedTo(List<HostAccess> hosts) throws Failure, InterruptedException {
        return cluster.isPresent()
                && ClusterQuery.of(hosts, connections, Wait.FULL).hasAllMembersOf(cluster.get());
    }

    @Override
    public boolean isLeader(HostAccess host) throws InterruptedException {
        if (!mustServe && (status.isEmpty() || host.isPlanning())) {
            return status.filter(MemberStatus::isLeader).isPresent();
        }
        try {
            return new Etcd(host, connections).status().isLeader();
        } catch (Failure unknown) {
            return false;
        }
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) ->
                HostMembers.isSameUnit(name, unit) || HostMembers.isSameUnit(name, owner.orElse(unit));
            case Disruption.Container(String name) -> name.equals("etcd");
            case Disruption.WholeHost _ -> true;
        };
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
        Optional<ClusterProblem> split = split(host, situation.purpose());
        if (split.isPresent()) {
            return new GuardVerdict.Denied(
                    ClusterProblem.seen(List.of(split.get())), split.get().help(), ModuleCall.nothing());
        }
        Duration patience = situation.purpose() == Purpose.PLAN ? Duration.ZERO : settings.quorumTimeout();
        return PeerRecovery.await(host, patience, () -> evaluateNow(host, situation));
    }

    /** A rollback only takes one member back, whichever cluster it belongs to, so a split does not stop it. */
    private Optional<ClusterProblem> split(HostAccess host, Purpose purpose) throws Failure, InterruptedException {
        if (purpose == Purpose.ROLLBACK) {
            return Optional.empty();
        }
        List<HostAccess> hosts = host.partitionHosts();
        Parallel.Piece<Optional<ClusterProblem>> check =
                () -> SplitCheck.of(new Etcd(host, connections), () -> ClusterQuery.of(hosts, connections, Wait.BRIEF))
                        .split()
                        .map(ClusterSplit::problem);
        if (hosts.size() <= ClusterSurvey.MAX_HOSTS_AT_ONCE) {
            return check.run();
        }
        // Querying a large play for each of its members would cost quadratic time. Its plan checks all hosts once, and
        // its run only while this cluster misses a member, whose host may have been restored.
        if (!host.isPlanning()
                && cluster.isPresent()
                && new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF).hasAllMembersOf(cluster.get())) {
            return Optional.empty();
        }
        return host.share(
                List.of(
                        SplitCheck.class,
                        unit,
                        hosts.stream().map(HostAccess::name).toList()),
                SPLIT_CHECK_LIFETIME,
                check);
    }

    /**
     * Queries the cluster and decides whether the member may be interrupted. Right before an interruption, also
     * records which peer connections work.
     */
    private GuardVerdict evaluateNow(HostAccess host, Situation situation) throws Failure, InterruptedException {
        ClusterState state = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        if (situation.purpose() != Purpose.ACT || peers.get() != null || !state.hasQuorum()) {
            return evaluate(host, situation, state);
        }
        Countdown fresh = Countdown.realTime(MAX_STATE_AGE);
        PeerConnections before = PeerConnections.beforeRestart(new Etcd(host, connections), state);
        // Not checked in a plan, whose earlier acts may repair the peer.
        List<ClusterProblem> isolated = before.isolatedPeers(host);
        if (!isolated.isEmpty()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.PEERS_UNHEALTHY,
                    ClusterProblem.seen(isolated),
                    ClusterProblem.help(isolated),
                    ModuleCall.nothing());
        }
        peers.set(before);
        if (fresh.isOver()) {
            host.expireObservations();
            state = new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF);
        }
        return evaluate(host, situation, state);
    }

    private GuardVerdict evaluate(HostAccess host, Situation situation, ClusterState state)
            throws Failure, InterruptedException {
        Optional<MemberStatus> self = state.on(host.name()).map(MemberReport.Answered::status);
        if (self.filter(MemberStatus::learner).isPresent()) {
            return new GuardVerdict.Allowed(
                    new ResultBuilder().put("learner", true).fields(),
                    true,
                    Notices.of(LEARNER.of(
                            host.name() + " is a learner: it has no vote, and does not count for the quorum")));
        }
        if (refusal.isPresent()) {
            return evaluateUnqueried(
                    PeerCensus.take(new Etcd(host, connections), state),
                    situation,
                    new Cause(refusal.get(), UnqueriedClusterRules.remedy(MemberReason.LOGIN_NEEDED), false));
        }
        if (state.listed().isEmpty()) {
            Problem problem = Problem.of(state, host);
            if (self.isPresent() && NOT_SERVING.contains(problem.reason())) {
                return new GuardVerdict.Denied(
                        GuardVerdict.Reason.PEERS_UNHEALTHY,
                        "etcd on " + host.name() + " has no quorum now: " + problem.text(),
                        problem.remedy(),
                        ModuleCall.nothing());
            }
            return evaluateUnqueried(
                    PeerCensus.take(new Etcd(host, connections), state),
                    situation,
                    new Cause(problem.text(), problem.remedy(), isOutage(host, state, problem)));
        }
        Set<Long> stopped = situation.stopped().stream()
                .flatMap(other -> other instanceof GuardedMember member ? member.status().stream() : Stream.empty())
                .map(MemberStatus::id)
                .collect(Collectors.toSet());
        GuardVerdict verdict = QuorumRules.evaluate(
                state,
                host.name(),
                self.or(() -> status).map(MemberStatus::id),
                stopped,
                situation.started().size());
        if (!(verdict instanceof GuardVerdict.Denied denied)) {
            return verdict;
        }
        if (denied.reason() == GuardVerdict.Reason.LEADER) {
            return LeadershipTransfer.asRemedy(denied, Optional.empty());
        }
        if (denied.reason() == GuardVerdict.Reason.PEERS_UNHEALTHY) {
            Optional<PeerCensus> hidden = runningOutOfReach(host, state);
            if (hidden.isPresent()) {
                return evaluateUnqueried(
                        hidden.get(),
                        situation,
                        new Cause(
                                "some members accept clients only on their own hosts",
                                "include their hosts in the play",
                                false));
            }
        }
        return new GuardVerdict.Denied(
                denied.reason(), denied.why(), denied.help() + "; " + UnqueriedClusterRules.OVERRIDE, denied.seen());
    }

    /** Whether there is evidence that a member which has not answered serves no client either. */
    private boolean isOutage(HostAccess host, ClusterState state, Problem problem) throws Failure {
        if (problem.reason() == MemberReason.NOT_RUNNING || problem.reason() == MemberReason.NO_LEADER) {
            return true;
        }
        if (!NOT_SERVING.contains(problem.reason())) {
            return false;
        }
        boolean peersHaveNoLeader = !state.answered().isEmpty()
                && state.answered().stream().allMatch(peer -> peer.status().leader() == 0);
        return peersHaveNoLeader || problem.isHang(connections.of(host));
    }

    private GuardVerdict evaluateUnqueried(PeerCensus peers, Situation situation, Cause cause) {
        return owner.isPresent()
                ? UnqueriedClusterRules.evaluateOwned(owner.get(), peers, situation, cause)
                : UnqueriedClusterRules.evaluate(peers, situation, cause);
    }

    /**
     * Returns the state of the peers if every unresponsive peer is running and only its client port is unreachable.
     */
    private static Optional<PeerCensus> runningOutOfReach(HostAccess host, ClusterState state)
            throws InterruptedException {
        if (host.partitionHosts().size() >= state.listed().size()
                || state.on(host.name()).isEmpty()
                || !state.answered().stream().allMatch(MemberReport.Answered::isHealthy)) {
            return Optional.empty();
        }
        for (ListedMember voter : state.voters()) {
            if (state.byId(voter.id()).isEmpty()) {
                // A silent peer port only upholds the refusal, so a brief wait will do. A silent client port may lift
                // it.
                if (!PeerCensus.isOpenBriefly(host, voter.peerUrls().getFirst())) {
                    return Optional.empty();
                }
                for (String url : voter.clientUrls()) {
                    if (!Endpoint.isLocalUrl(url) && PeerCensus.port(host, url) == PeerCensus.Presence.ACTIVE) {
                        return Optional.empty();
                    }
                }
            }
        }
        List<String> peers = state.voters().stream()
                .map(voter -> state.name(voter.id()))
                .filter(name -> !name.equals(host.name()))
                .toList();
        return Optional.of(new PeerCensus(peers, List.of(), List.of()));
    }

    @Override
    public void prepare(HostAccess host, Act remedy) throws Failure, InterruptedException {
        var _ = new LeadershipTransfer(connections, Optional.empty(), settings.impact()).from(host);
    }

    @Override
    public void checkStartup(HostAccess host) throws Failure, InterruptedException {
        if (crashes.isPresent()) {
            crashes.get().check(host);
        }
    }

    @Override
    public Optional<String> version() {
        return status.map(MemberStatus::version);
    }

    @Override
    public boolean isHealthy(HostAccess host) throws Failure, InterruptedException {
        if (status.isEmpty() || !awaitBack(host)) {
            return false;
        }
        try (EtcdClient rpc = new Etcd(host, connections).client()) {
            return status.get().learner() || rpc.alarms().isEmpty();
        }
    }

    @Override
    public boolean refusesWrites(HostAccess host) throws Failure, InterruptedException {
        return new Etcd(host, connections)
                .survey(Scope.MEMBER, Wait.ALWAYS_BRIEF)
                .on(host.name())
                .filter(own -> !own.alarms().isEmpty() || own.status().leader() == 0)
                .isPresent();
    }

    /** systemd never sees a member ready behind a shell that keeps its notification back, so the member is asked. */
    private boolean mayServeUnnoticed(HostMembers.Server now, Countdown time) {
        return now.kind() == HostMembers.Kind.UNIT
                && now.hasProcess()
                && Collections.disjoint(now.pids(), pids)
                && time.elapsed().compareTo(NOTIFICATION_DELAY) >= 0;
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        Countdown time = new Countdown(host, settings.startDeadline());

        long reported = 0;
        for (boolean first = true; ; first = false) {
            Optional<HostMembers.Server> found = HostMembers.query(host, unit).find(unit);
            HostMembers.State state = found
                    // A wrapper unit is active before its container has started.
                    .map(now -> !pids.isEmpty() && !now.hasProcess() && now.isRunning()
                            ? HostMembers.State.CHANGING
                            : now.state())
                    .orElse(HostMembers.State.STOPPED);
            if (state == HostMembers.State.STOPPED) {
                return false;
            }
            Optional<String> problem = state == HostMembers.State.ACTIVE || mayServeUnnoticed(found.orElseThrow(), time)
                    ? whyNotBack(host, first)
                    : Optional.of(crashes.map(CrashLoopWatch::describe).orElse("it") + " is starting or stopping");
            if (problem.isEmpty()) {
                if (mustServe || !found.orElseThrow().pids().equals(pids)) {
                    requireSameCluster(host);
                }
                return true;
            }
            checkStartup(host);
            if (time.isOver()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "etcd on "
                                        + host.name()
                                        + " has not recovered after "
                                        + DurationText.print(settings.startDeadline()))
                        .why(problem.get())
                        .help("see " + crashes.map(CrashLoopWatch::logs).orElse("its log")
                                + "; if it is just slow to start, raise etcd_start_deadline");
            }
            if (time.elapsed().toSeconds() > reported) {
                reported = time.elapsed().toSeconds();
                host.reportProgress("waiting for the member to be back " + time + ": " + problem.get());
            }
            host.pause(POLL_INTERVAL);
        }
    }

    private void requireSameCluster(HostAccess host) throws Failure, InterruptedException {
        if (mustServe || !formerPeers.isEmpty()) {
            MemberListCheck.require(new Etcd(host, connections), formerPeers);
            formerPeers.clear();
        }
    }

    /**
     * Returns why the member is not serving; once it is, verifies its peer connections.
     *
     * @param likely whether it probably serves, so that the connections are worth probing meanwhile
     */
    private Optional<String> whyNotBack(HostAccess host, boolean likely) throws Failure, InterruptedException {
        PeerConnections before = peers.get();
        if (before == null) {
            return whyNotServing(host);
        }
        try (Parallel.Pending<Boolean> connected = Parallel.start(() -> likely && before.allWork(host));
                // Opens the other connections that the next query of the cluster needs.
                var warm = Parallel.start(
                        () -> ClusterQuery.of(likely ? List.of(host) : List.of(), connections, Wait.FULL))) {
            Optional<String> problem = whyNotServing(host);
            if (problem.isEmpty()) {
                var _ = warm.get();
            }
            if (!connected.get() && problem.isEmpty()) {
                requireSameCluster(host); // That would be the cause.
                before.verify(host, settings.quorumTimeout());
            }
            return problem;
        }
    }

    /**
     * Returns why the member is not serving, or empty if a linearizable read succeeds, which proves that it has
     * caught up with a quorum.
     */
    private Optional<String> whyNotServing(HostAccess host) throws Failure, InterruptedException {
        if (status.isEmpty() && !mustServe) {
            return Optional.empty(); // it could not be queried before either
        }
        MemberStatus now;
        try (EtcdClient rpc = new Etcd(host, connections).client()) {
            if ((status.isPresent() ? status.get() : rpc.status()).learner()) {
                var _ = rpc.serializableRead(READ_TIMEOUT);
            } else {
                var _ = rpc.read(READ_TIMEOUT);
            }
            now = rpc.status();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return status.isEmpty() && isOnlyInaccessible(MemberReason.of(failure))
                    ? Optional.empty()
                    : Optional.of(failure.getMessage());
        }
        if (status.isEmpty()) {
            return cluster.filter(id -> id != now.cluster())
                    .map(id -> "it serves cluster " + MemberStatus.hex(now.cluster()) + " instead of "
                            + MemberStatus.hex(id));
        }
        MemberStatus before = status.get();
        boolean rejoined =
                now.id() != before.id() && MemberListCheck.hasRejoined(new Etcd(host, connections), before.id());
        if (hasLostData(before, now, rejoined)) {
            throw Failure.of(Failure.Kind.FAILED, "etcd on " + host.name() + " restarted without its previous data")
                    .why("it was " + describe(before) + ", and is now " + describe(now))
                    .help("stop it, and set its data-dir to the directory that has its data");
        }
        return Optional.empty();
    }

    /**
     * Whether a failed read reflects Rappel's access rather than the member's health: the member asks for credentials,
     * or its cluster could not be queried before the interruption either.
     */
    private boolean isOnlyInaccessible(MemberReason reason) {
        return reason == MemberReason.LOGIN_NEEDED
                || (cluster.isEmpty() && reason != MemberReason.NOT_RUNNING && !NOT_SERVING.contains(reason));
    }

    /** @param rejoined whether the member was removed and added again, which changes its ID */
    static boolean hasLostData(MemberStatus before, MemberStatus now, boolean rejoined) {
        return (now.id() != before.id() && !rejoined)
                || now.cluster() != before.cluster()
                || (!now.learner() && now.revision() < before.revision());
    }

    private static String describe(MemberStatus status) {
        return "member %s of cluster %s at revision %d"
                .formatted(MemberStatus.hex(status.id()), MemberStatus.hex(status.cluster()), status.revision());
    }
}
