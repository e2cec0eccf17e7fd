package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ElectionWait;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the cluster is healthy. Reports problems immediately, or waits for them to clear if
 * the task has a timeout.
 */
public final class HealthModule implements ReadOnlyModule<HealthArguments, HealthModule.State> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * The observed state of the cluster.
     *
     * @param keys the number of keys; -1 if they could not be counted
     * @param pending whether a downgrade is enabled that no member reports, as with 3.5
     */
    public record State(ClusterState cluster, List<ClusterProblem> problems, long keys, boolean pending) {
        public State {
            problems = List.copyOf(problems);
        }
    }

    @Override
    public ModuleSpec<HealthArguments> spec() {
        return HealthSpecs.HEALTH;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<HealthArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            ClusterQuery.anew(host);
            // A split is a problem and no failure, because earlier tasks may end it, as those of a resumed restore do.
            SplitCheck check = SplitCheck.of(
                    Etcd.of(host, call),
                    () -> call.args().timeout().isZero()
                            ? ElectionWait.settled(host, () -> query(host, call))
                            : query(host, call));
            ClusterState cluster = check.cluster();
            List<ClusterProblem> problems =
                    check.split().isPresent() ? List.of(check.split().get().problem()) : problems(host, call, cluster);
            if (!problems.isEmpty()) {
                return new State(cluster, problems, -1, false);
            }
            return new State(
                    cluster,
                    problems,
                    call.args().countKeys() ? keys(host, call, cluster) : -1,
                    PendingDowngradeProbe.pending(Etcd.of(host, call), cluster) == DowngradeStatus.ON);
        });
    }

    private static ClusterState query(HostAccess host, ModuleCall<HealthArguments> call)
            throws Failure, InterruptedException {
        if (call.args().remoteMembers()) {
            ClusterState cluster = Etcd.of(host, call).survey(Scope.BEYOND_PLAY, Wait.BRIEF);
            // The keys are counted, and a downgrade is detected, through a voter of the play.
            if (!cluster.voters(host.partitionHosts()).isEmpty()) {
                return cluster;
            }
        }
        return Etcd.of(host, call).survey(Scope.PLAY, Wait.BRIEF);
    }

    /**
     * Returns the cluster's problems, preceded by an entry that states whether the cluster still serves requests. If
     * the {@code quorum} argument is set, unresponsive members are reported only when the quorum is lost.
     */
    static List<ClusterProblem> findings(ClusterState cluster, HealthArguments args, MembersOutsidePlay outside) {
        List<ClusterProblem> findings = args.quorum() && cluster.hasQuorum()
                ? ClusterHealthCheck.ofAnswered(cluster)
                : ClusterHealthCheck.findings(cluster, outside);
        List<ClusterProblem> alarms =
                ClusterHealthCheck.alarms(cluster, a -> a.isCorrupt() ? args.allowDivergence() : args.allowAlarms());
        List<ClusterProblem> spare = args.spareHosts() ? ClusterHealthCheck.nonMemberHosts(cluster) : List.of();
        List<ClusterProblem> problems = findings.stream()
                .filter(f -> !alarms.contains(f) && !spare.contains(f))
                .toList();
        return problems.isEmpty()
                ? problems
                : Stream.concat(ClusterHealthCheck.serving(cluster).stream(), problems.stream())
                        .toList();
    }

    /**
     * Returns the cluster's problems. A check that waits for all members runs after a change, so it also probes their
     * peer connections. A check that runs before a change skips the probe, because the change may be what repairs
     * those connections.
     */
    private static List<ClusterProblem> problems(
            HostAccess host, ModuleCall<HealthArguments> call, ClusterState cluster)
            throws Failure, InterruptedException {
        HealthArguments args = call.args();
        List<String> excluded = List.copyOf(call.excludedHosts().get().keySet());
        List<ClusterProblem> findings = findings(
                cluster,
                args,
                args.remoteMembers() && !excluded.isEmpty()
                        ? new MembersOutsidePlay(excluded, List.of(), true)
                        : MembersOutsidePlay.excluding(excluded));
        if (findings.isEmpty() && !args.allowDivergence()) {
            findings =
                    new DataComparator(Etcd.of(host, call)).revisions(cluster).differences();
        }
        return findings.isEmpty() && !args.timeout().isZero() && !args.quorum()
                ? PeerConnections.isolatedVoters(Etcd.of(host, call), cluster)
                : findings;
    }

    private static long keys(HostAccess host, ModuleCall<HealthArguments> call, ClusterState cluster)
            throws Failure, InterruptedException {
        HostAccess voter = cluster.voters(host.partitionHosts()).getFirst();
        try (EtcdClient rpc = Etcd.of(voter, call).client()) {
            return rpc.countKeys();
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<HealthArguments> call) {
        List<ClusterProblem> findings = state.problems;
        if (findings.isEmpty()) {
            return new Change.None<>();
        }
        if (call.args().timeout().isZero()) {
            return new Change.Blocked<>(
                    ClusterProblem.seen(findings), ClusterProblem.help(findings), Change.Lifted.BY_ACTS);
        }
        return new Change.Some<>(List.of(Act.quiet(Act.Kind.CHECK, "cluster", "healthy")), state, ALL_RESULTS);
    }

    private static final Set<String> ALL_RESULTS = Set.of(
            "members",
            "voters",
            "ids",
            "leader",
            "oldest",
            "newest",
            "minor",
            "downgrade",
            "alarms",
            "nospace",
            "revision",
            "keys");

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<HealthArguments> call, Act act)
            throws Failure, InterruptedException {
        Poller.until(
                host,
                call.args().timeout(),
                POLL_INTERVAL,
                "a healthy cluster",
                "the cluster did not pass its health check",
                () -> problems(host, call, query(host, call)));
        return ModuleCall.nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<HealthArguments> call) {
        ClusterState cluster = state.cluster;
        ResultBuilder result = new ResultBuilder()
                .put("members", cluster.listed().size())
                .put("voters", cluster.voters().size())
                .put("ids", MemberVersionCheck.ids(cluster))
                .put("leader", cluster.leader().map(MemberReport::host).orElse(""));
        List<VersionNumber> versions = cluster.answered().stream()
                .flatMap(a -> VersionNumber.parse(a.status().version()).stream())
                .sorted()
                .toList();
        if (!versions.isEmpty()) {
            result.put("oldest", versions.getFirst())
                    .put("newest", versions.getLast())
                    .put("minor", MinorVersion.of(versions.getLast()).toString());
        }
        result.put("downgrade", state.pending || cluster.enabledDowngrade().isPresent())
                .put(
                        "alarms",
                        cluster.alarms().stream().map(MemberAlarm::toString).collect(Collectors.joining(",")))
                .put("nospace", cluster.alarms().stream().anyMatch(MemberAlarm::isNoSpace))
                .put(
                        "revision",
                        cluster.answered().stream()
                                .mapToLong(a -> a.status().revision())
                                .max()
                                .orElse(0))
                .put("keys", state.keys);
        return result.fields();
    }
}
