package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.AwaitsHosts;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.cluster.consistency.ComparisonRequest;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.cluster.impact.HashCost;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until the cluster is healthy, runs one version everywhere and holds the same data on all
 * members. Divergent or lost data fails immediately, because waiting cannot fix it.
 */
public final class VerifyModule implements ReadOnlyModule<VerifyArguments, VerifyModule.State> {
    private static final String KEYS = "keys";

    /** The remaining problems, the number of keys in the cluster, and the hosts that run another version. */
    public record State(List<ClusterProblem> findings, long keys, List<String> outdated) {
        public State {
            findings = List.copyOf(findings);
            outdated = List.copyOf(outdated);
        }

        State(List<ClusterProblem> findings, long keys) {
            this(findings, keys, List.of());
        }
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final NoteKind ALARM_STAYS = new NoteKind("etcd-alarm-stays");

    private final MemberDiscovery discovery;

    public VerifyModule(MemberDiscovery discovery) {
        this.discovery = discovery;
    }

    @Override
    public ModuleSpec<VerifyArguments> spec() {
        return HealthSpecs.VERIFY;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<VerifyArguments> call) {
        // Hashing stalls a member's clients, so reuse the act's result instead of hashing again.
        Optional<Value> keys = call.done().map(d -> d.fields().get(KEYS));
        return keys.isPresent() && keys.get() instanceof Value.Int(long number, var _)
                ? new ObservationMethod.Known<>(new State(List.of(), number))
                : new ObservationMethod.Direct<>(host -> observe(host, call));
    }

    private State observe(HostAccess host, ModuleCall<VerifyArguments> call) throws Failure, InterruptedException {
        ClusterQuery.anew(host);
        ClusterState cluster = Etcd.of(host, call).survey();
        if (HashCost.isNegligible(cluster.answered())) {
            return inspect(host, call, cluster);
        }
        // A plan observes too, and must neither stall the members nor read all their keys.
        return new State(
                List.of(new ClusterProblem("the cluster", "its data has not been compared yet", "")),
                0,
                MemberVersionCheck.hostsNotRunning(cluster, call.args().version()));
    }

    private State inspect(HostAccess host, ModuleCall<VerifyArguments> call, ClusterState cluster)
            throws Failure, InterruptedException {
        VerifyArguments args = call.args();
        Etcd etcd = Etcd.of(host, call);
        List<ClusterProblem> findings = new ArrayList<>(ClusterHealthCheck.findings(cluster));
        List<ClusterProblem> tolerated = ClusterHealthCheck.alarms(cluster, args::tolerates);
        findings.removeAll(tolerated);
        findings.addAll(MemberVersionCheck.findings(cluster, args.version()));
        args.members().ifPresent(before -> findings.addAll(MemberVersionCheck.others(cluster, before)));
        if (findings.isEmpty()) {
            findings.addAll(PeerConnections.isolatedVoters(etcd, cluster));
        }
        if (!findings.isEmpty()) {
            return new State(findings, 0, MemberVersionCheck.hostsNotRunning(cluster, args.version()));
        }
        if (!host.isPlanning()) {
            new NextStartCheck(discovery, etcd.connections()).require(host, cluster);
        }
        // Hashing is expensive, so it runs only after all cheap checks pass.
        DataComparison data = new DataComparator(etcd)
                .compare(new ComparisonRequest(
                        purpose(args), HashSettings.of(call, args.hashTimeout()), args.revision()));
        data.requireNoDifference(Failure.Kind.FAILED);
        if (!data.whyInconclusive().isEmpty()) {
            return new State(data.whyInconclusive(), 0);
        }
        long revision = data.groups().getFirst().revision();
        requireNoLostWrites(revision, args.revision());
        long keys;
        try (EtcdClient rpc = etcd.on(cluster.voterHost(host)).client()) {
            keys = rpc.countKeys();
        }
        tolerated.forEach(alarm -> host.reportNote(
                ALARM_STAYS.of(alarm.who() + ": " + alarm.seen() + " is still active; " + alarm.help())));
        host.reportOutcome("%s %s on %s, %s (%s, revision %d)%s"
                .formatted(
                        QuantityText.count(cluster.answered().size(), "member"),
                        tolerated.isEmpty() ? "healthy" : "serving only reads",
                        cluster.answered().stream()
                                .map(member -> member.status().version())
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(" and ")),
                        data.verdict(),
                        QuantityText.count(keys, "key"),
                        revision,
                        data.noteSuffix()));
        return new State(List.of(), keys);
    }

    private static ComparisonPurpose purpose(VerifyArguments args) {
        if (!args.values()) {
            return ComparisonPurpose.ROLLBACK;
        }
        // Without the earlier revision, all values are new to it.
        return args.revision() > 0 ? ComparisonPurpose.AFTER_CHANGE : ComparisonPurpose.BEFORE_CHANGE;
    }

    /** Fails if the revision is lower than before, which means that writes were lost. */
    static void requireNoLostWrites(long revision, long before) throws Failure {
        if (revision < before) {
            throw Failure.of(Failure.Kind.FAILED, "writes are lost")
                    .why("the cluster: its data is at revision " + revision + ", but was at " + before)
                    .help("compare with the snapshot before continuing");
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<VerifyArguments> call) {
        if (state.findings.isEmpty()) {
            return new Change.None<>();
        }
        return new Change.Some<>(
                List.of(NoticeableStep.HASH.mark(Act.quiet(
                                Act.Kind.CHECK,
                                "cluster",
                                "at " + call.args().version() + ", healthy, and no difference between the members")
                        .withEffects(List.of(new AwaitsHosts(state.outdated))))),
                state,
                Set.of(KEYS));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<VerifyArguments> call, Act act)
            throws Failure, InterruptedException {
        VerifyArguments args = call.args();
        Countdown countdown = new Countdown(host, args.timeout());
        while (true) {
            ClusterQuery.anew(host);
            State now = inspect(host, call, Etcd.of(host, call).survey());
            if (now.findings().isEmpty()) {
                return new ResultBuilder().put(KEYS, now.keys()).fields();
            } else if (countdown.isOver()) {
                throw ClusterProblem.failure(Failure.Kind.FAILED, headline(now, args), now.findings());
            }
            host.reportProgress("waiting for a healthy cluster on %s %s: %s"
                    .formatted(args.version(), countdown, ClusterProblem.seen(now.findings())));
            host.pause(POLL_INTERVAL);
        }
    }

    private static String headline(State state, VerifyArguments args) {
        return state.outdated().isEmpty()
                ? "the members that answer run " + args.version() + ", but the cluster has not passed its checks"
                : "the cluster is not at " + args.version();
    }

    /**
     * Reports a drop in the key count. That is not an error, since leases expire and clients delete
     * keys.
     */
    @Override
    public Optional<Message> message(State state, ModuleCall<VerifyArguments> call) {
        long before = call.args().keys();
        return state.findings.isEmpty() && state.keys < before
                ? Optional.of(new Message(
                        new Value.Text(state.keys
                                + " keys, down from "
                                + before
                                + ": the missing keys were deleted or have expired; no write was lost"),
                        0))
                : Optional.empty();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<VerifyArguments> call) {
        return new ResultBuilder().put(KEYS, state.keys).fields();
    }
}
