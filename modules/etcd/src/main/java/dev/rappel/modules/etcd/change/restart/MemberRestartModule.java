package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.Failures;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.RevisionAndTerm;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.change.options.KeepsStartConditions;
import dev.rappel.modules.etcd.change.options.OptionsModule;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.passwords.EmptyPasswords;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import dev.rappel.modules.etcd.member.peer.PeerUrlUpdate;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.Waivers;
import dev.rappel.modules.systemd.DependentUnits;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts or restarts a member whose binary or configuration has changed, and waits until it is
 * serving.
 */
public final class MemberRestartModule implements DisruptingModule<MemberRestartArguments, RestartNeed> {
    public static final ModuleSpec<MemberRestartArguments> SPEC = ModuleSpec.of(
                    "etcd.start", MemberRestartArguments.class, """
                    Ensures that the member is serving with the binary and configuration on disk. \
                    Restarts it only if either has changed, and starts it if it is stopped. Right \
                    before the stop, the guard checks that the cluster keeps its quorum and \
                    transfers leadership. If the new process fails to start, the reason is read from \
                    its journal. Services that require the member are stopped with it and started \
                    again before the task ends.\
                    """, """
                    - name: Restart the member if it has changed
                      etcd.start:
                        deadline: 5m
                    """)
            .results(
                    Outputs.text("version", "The running version."),
                    Outputs.bool(
                            "fresh",
                            "Whether the member is running with the binary and configuration that are on disk."),
                    Outputs.text(
                            "hindrance",
                            "Why the member must not be restarted with the files on disk; empty if a restart is safe"
                                    + " or not needed."),
                    Outputs.integer("pid", "The member's process ID."));

    private static final NoteKind SHORT_TIMEOUT = new NoteKind("etcd-start-timeout-not-extended");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    private final MemberDiscovery discovery;

    public MemberRestartModule(BinaryVersionCache digests) {
        this.discovery = new MemberDiscovery(digests);
    }

    @Override
    public ModuleSpec<MemberRestartArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<RestartNeed> observe(ModuleCall<MemberRestartArguments> call) {
        return new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    RestartNeed inspect(HostAccess host, ModuleCall<MemberRestartArguments> call) throws Failure, InterruptedException {
        Member member = discovery.on(host, call.args().access().unit());
        List<String> peerUrls = call.args().wantedPeerUrls();
        RestartNeed state = RestartNeed.of(member);
        // A run that was killed between the restart and the update repeats both, so that one guard check covers them.
        if (state.isFresh() && new PeerUrlUpdate(host, MemberAccessByHost.of(call), member, peerUrls).isNeeded()) {
            state = new RestartNeed(member, false, true);
        }
        if (call.args().readOnly()) {
            return state.isFresh() || !member.isDeployed()
                    ? state
                    : state.withHindrance(
                            check(host, member, call).hindrance(call.args().waivers()));
        }
        return state.isFresh() && !call.args().always()
                ? state
                : state.withDenial(
                        plannedDenial(Etcd.of(host, call), member, peerUrls).map(RestartNeed.Denial::new));
    }

    /** Makes the start checks where no act of this module follows. The service guard makes them before its acts. */
    private static StartFindings check(HostAccess host, Member member, ModuleCall<MemberRestartArguments> call)
            throws Failure, InterruptedException {
        return StartChecks.run(
                Etcd.of(host, call),
                MemberStart.of(Occasion.START, member)
                        .with(MemberStart.Trait.STRICT)
                        .with(
                                MemberStart.Trait.ASSUME_MOUNTED,
                                MountSettings.of(call).assumeMounted())
                        .withPeerUrls(call.args().wantedPeerUrls()));
    }

    /** Returns why the guards would deny the restart, apart from the quorum, which the plan asks them about. */
    public static Optional<HostProblem> plannedDenial(Etcd etcd, Member member, List<String> peerUrls)
            throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        // In a run the guards make these queries, right before the restart.
        if (!host.isPlanning() || member.process().isEmpty()) {
            return Optional.empty();
        }
        ClusterState cluster = etcd.survey(Scope.PLAY, Wait.BRIEF);
        Optional<HostProblem> obstacle =
                new PeerUrlUpdate(host, etcd.connections(), member, peerUrls).plannedObstacle(cluster);
        if (obstacle.isPresent() || !cluster.hasQuorum()) {
            return obstacle;
        }
        List<ClusterProblem> isolated = PeerConnections.working(etcd, cluster).isolatedPeers(host);
        return isolated.isEmpty()
                ? Optional.empty()
                : Optional.of(new HostProblem(ClusterProblem.seen(isolated), ClusterProblem.help(isolated)));
    }

    /** Predicts whether the member needs a restart once earlier tasks have changed its binary or configuration. */
    @Override
    public RestartNeed predict(RestartNeed observed, ModuleCall<MemberRestartArguments> call, List<Act> earlier) {
        Member member = observed.member();
        String dropIns = "/etc/systemd/system/" + member.unit() + ".d/";
        boolean restarted = false;
        boolean stopped = false;
        boolean binaryChanged = false;
        boolean config = false;

        for (Act act : earlier) {
            String subject = act.subject();
            if (act.kind() == Act.Kind.CHECK) {
                continue;
            }
            Optional<Boolean> planned = PlannedUnitState.runsAfter(List.of(act), member.unit());
            stopped = planned.map(running -> !running).orElse(stopped);
            if (planned.orElse(false)) {
                restarted = true;
                binaryChanged = false;
                config = false;
            }

            binaryChanged |= member.etcd()
                    .map(Artifact::location)
                    .filter(subject::equals)
                    .isPresent();

            config |= subject.startsWith(dropIns)
                    || member.files().stream().anyMatch(t -> t.path().equals(subject));
        }
        Optional<RestartNeed.Denial> denial = observed.denial()
                .or(() -> earlier.stream()
                        .flatMap(act -> act.effects(OptionsModule.OptionsWritten.class))
                        .filter(written ->
                                written.unit().equals(member.unit()) && KeepsStartConditions.holdAfter(earlier))
                        .flatMap(written -> written.denial().stream())
                        .findFirst()
                        .map(RestartNeed.Denial::new));
        if (stopped) {
            return new RestartNeed(member.stopped(), false, false);
        }
        boolean runs = restarted || member.process().isPresent();
        return new RestartNeed(
                member,
                (observed.oldBinary() && !restarted) || (binaryChanged && runs),
                (observed.oldConfig() && !restarted) || (config && runs),
                config || binaryChanged ? Optional.empty() : observed.hindrance(),
                restarted,
                denial.map(found -> found.after(earlier)));
    }

    @Override
    public Change<RestartNeed> diff(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        Member member = state.member();
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        boolean once = call.args().always() && call.done().isEmpty();
        if (call.args().readOnly() || (state.isFresh() && !once)) {
            return new Change.None<>();
        }

        if (state.denial().isPresent() && !call.args().afterRepair()) {
            RestartNeed.Denial denial = state.denial().get();
            return new Change.Blocked<>(
                    denial.problem().what(), denial.problem().help(), denial.lifted());
        }
        boolean runs = state.started() || member.process().isPresent();
        if (!runs && member.activity().isActive()) {
            OtherEtcdInstances other = member.host().otherInstances();
            return new Change.Blocked<>(other.why(member.unit(), true), other.help());
        }
        Disruption.Target target = member.supervisor().target(member);
        MemberTimeouts timeouts = MemberTimeouts.of(member, call.args().deadline());
        Act act = Act.quiet(
                        runs ? Act.Kind.INTERRUPT : Act.Kind.CHANGE,
                        member.displayName(),
                        runs ? "restart: " + reason(state) + dependents(member) : "start: not running",
                        member.supervisor().start(member, timeouts))
                .withAddedEffects(List.of(
                        new PlannedMemberStart(member.supervisor(), member.installed(), timeouts.start()),
                        runs ? new Disruption(target, Disruption.Extent.TEMPORARY) : new ServiceStart(target),
                        new PlannedUnitState(member.unit(), true)));
        String peerUrls = call.args().peerUrls();
        if (!peerUrls.isEmpty()) {
            act = act.withNote("peer URL in the member list: " + peerUrls).withDetails(Map.of("peer_urls", peerUrls));
        }
        return new Change.Some<>(
                List.of(act), new RestartNeed(member, false, false), Set.of("pid", "version", "fresh"));
    }

    static String dependents(Member member) {
        return DependentUnits.describe(member.dependents());
    }

    private static String reason(RestartNeed state) {
        if (state.oldBinary()) {
            return state.oldConfig() ? "new binary, new configuration" : "new binary";
        }
        if (state.oldConfig()) {
            return "new configuration";
        }
        return state.isUp() ? "requested" : "not serving";
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<MemberRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        if (LeadershipTransfer.is(act)) {
            var _ = new LeadershipTransfer(MemberAccessByHost.of(call), installed(host, call), ImpactSettings.of(call))
                    .from(host);
            return ModuleCall.nothing();
        }
        if (act.startsService() && !call.args().peerUrls().isEmpty()) { // a start passes no guard
            Optional<HostProblem> obstacle = peerUrlUpdate(host, call).obstacle(discovery);
            if (obstacle.isPresent()) {
                throw Failure.of(Failure.Kind.REFUSED, obstacle.get().what())
                        .help(obstacle.get().help());
            }
        }
        Predicate<MemberAlarm> known = toleratedAlarms(host, call);
        host.reportProgress("waiting up to %s until %s has caught up and is serving"
                .formatted(DurationText.print(PlannedMemberStart.of(act).time()), act.subject()));
        Duration quorumTimeout = call.args().quorumTimeout().orElse(RestartGuard.DEFAULT_QUORUM_TIMEOUT);
        StringBuilder notes = new StringBuilder();
        Step watch = PlannedMemberStart.of(act).supervisor().watch(act.subject());
        Parallel.Piece<String> start = () -> {
            host.prefetchAfter(
                    act.steps().getLast(),
                    List.of(MemberConnector.firstQuery(call.args().access())));
            for (Step step : act.steps()) {
                run(host, act, step).forEach(note -> notes.append("; ").append(note));
            }
            return awaitServing(host, act, call.args(), () -> run(host, act, watch));
        };
        String version = call.args().peerUrls().isEmpty()
                ? start.run()
                : peerUrlUpdate(host, call).around(start, quorumTimeout);
        host.reportOutcome(
                act.subject() + (act.startsService() ? " started" : " restarted") + ", serving " + version + notes);
        requireNoNewAlarm(host, call, known);
        if (act.startsService()) { // the service guard verifies a restart
            PeerConnections.afterStart(Etcd.of(host, call), Etcd.of(host, call).survey(Scope.CLUSTER, Wait.BRIEF))
                    .verify(host, quorumTimeout);
        }
        return ModuleCall.nothing();
    }

    private PeerUrlUpdate peerUrlUpdate(HostAccess host, ModuleCall<MemberRestartArguments> call)
            throws Failure, InterruptedException {
        return new PeerUrlUpdate(
                host,
                MemberAccessByHost.of(call),
                discovery.on(host, call.args().access().unit()),
                call.args().wantedPeerUrls());
    }

    /** Starts a member that has no clients yet, as a step of another module. */
    public void start(HostAccess host, ModuleCall<MemberRestartArguments> call, Waivers waivers)
            throws Failure, InterruptedException {
        RestartNeed state = inspect(host, call);
        Optional<HostProblem> blocker = state.isFresh()
                ? Optional.empty()
                : check(host, state.member(), call).refusal(host, waivers);
        switch (blocker.<Change<RestartNeed>>map(HostProblem::blocked).orElseGet(() -> diff(state, call))) {
            case Change.None<RestartNeed>() -> {}
            case Change.Blocked<RestartNeed>(String why, String help, var _) ->
                throw Failure.of(Failure.Kind.REFUSED, "the member was not started")
                        .why(why)
                        .help(help);
            case Change.Some<RestartNeed>(var acts, var _, var _) -> {
                for (Act act : acts) {
                    var _ = act(host, call, act);
                }
            }
        }
    }

    /** Waits until the member is serving after a reboot, and checks that it raised no alarm. */
    static void awaitService(
            HostAccess host, ModuleCall<MemberRestartArguments> call, Act act, Predicate<MemberAlarm> known)
            throws Failure, InterruptedException {
        CrashLoopWatch crashes = new CrashLoopWatch(
                call.args().access().unit(), PlannedMemberStart.of(act).supervisor());
        awaitServing(host, act, call.args(), () -> crashes.check(host));
        requireNoNewAlarm(host, call, known);
    }

    /** Throws once it is certain that the member will not come up. */
    @FunctionalInterface
    private interface Watch {
        void check() throws Failure, InterruptedException;
    }

    /** Returns the installed version, which the members restarted earlier are already running. */
    private Optional<VersionNumber> installed(HostAccess host, ModuleCall<MemberRestartArguments> call)
            throws Failure, InterruptedException {
        String unit = call.args().access().unit();
        return discovery.on(host, unit).installed();
    }

    static Predicate<MemberAlarm> toleratedAlarms(HostAccess host, ModuleCall<MemberRestartArguments> call)
            throws Failure, InterruptedException {
        Optional<Predicate<MemberAlarm>> configured = call.args().known();
        if (configured.isPresent()) {
            return configured.get();
        }
        return Etcd.of(host, call).survey(Scope.PLAY, Wait.BRIEF).alarms()::contains;
    }

    /**
     * Fails if the restart raised an alarm. A member may serve reads although its database exceeds
     * its quota; the first write then raises NOSPACE, and the whole cluster rejects writes.
     */
    private static void requireNoNewAlarm(
            HostAccess host, ModuleCall<MemberRestartArguments> call, Predicate<MemberAlarm> known)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        try (EtcdClient rpc = etcd.client()) {
            rpc.leases().nudge();
            return; // etcd grants no lease while any alarm is active
        } catch (Failure refused) {
            // Look for an alarm below. Without one, this may be a learner, which rejects writes.
        }
        List<ClusterProblem> newAlarms = ClusterHealthCheck.alarms(etcd.survey(Scope.PLAY, Wait.BRIEF), known.negate());
        if (!newAlarms.isEmpty()) {
            throw ClusterProblem.failure(
                    Failure.Kind.FAILED, "an alarm was raised after " + host.name() + " was restarted", newAlarms);
        }
    }

    /**
     * Waits until a linearizable read succeeds. Readiness in systemd is not enough: etcd reports it
     * after joining the cluster, and may still exit because it cannot serve clients. The read also
     * proves that the member has caught up, which the guard of the next restart requires.
     */
    private static String awaitServing(HostAccess host, Act act, MemberRestartArguments args, Watch watch)
            throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, PlannedMemberStart.of(act).time());
        while (true) {
            try (EtcdClient rpc = new Etcd(host, args.access()).client();
                    Parallel.Pending<RevisionAndTerm> read = Parallel.start(() -> rpc.read(READ_TIMEOUT))) {
                MemberStatus status = rpc.status();
                var _ = status.learner() ? rpc.serializableRead(READ_TIMEOUT) : read.get();
                return status.version();
            } catch (Failure failure) {
                Failures.throwIfUnreachable(failure);
                if (failure.is(EtcdError.AUTH_FAILED)) {
                    EmptyPasswords.requireNoneForLogin(host, args.access());
                }
                watch.check();
                if (countdown.isOver()) {
                    throw failure.help(
                            Stream.of(failure.help(), "if the member is still catching up, raise etcd_start_deadline")
                                    .filter(help -> !help.isEmpty())
                                    .collect(Collectors.joining("; ")));
                }
            }
            host.pause(POLL_INTERVAL);
        }
    }

    /** Runs a step, and returns the lines that its script has marked as notes for the operator. */
    private static List<String> run(HostAccess host, Act act, Step step) throws Failure, InterruptedException {
        if (step instanceof Step.Run(var script)) {
            ScriptResult reply = host.run(script);
            if (!reply.ok()) {
                String log = PlannedMemberStart.of(act).supervisor().log(act.subject());
                throw JournalExplainer.failure(host.name(), act.subject(), log, reply);
            }
            KeywordLines output = KeywordLines.parse(reply.out());
            output.all("unextended").forEach(text -> host.reportNote(SHORT_TIMEOUT.of(text)));
            return output.all("note");
        }
        var _ = MemberScripts.one(host, act.subject() + " was not started", step);
        return List.of();
    }

    @Override
    public Undo undo(RestartNeed before, ModuleCall<MemberRestartArguments> call, Change.Some<RestartNeed> change) {
        return before.member()
                .supervisor()
                .undoStart(
                        before.member(),
                        MemberTimeouts.of(before.member(), call.args().deadline()));
    }

    /** Extracts from the journal why the member did not start after the rollback either. */
    @Override
    public String undoFailure(ScriptResult reply) {
        return JournalExplainer.why(reply);
    }

    @Override
    public Value.MapValue result(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        return new ResultBuilder()
                .put(
                        "version",
                        state.member()
                                .runningVersion()
                                .map(VersionNumber::written)
                                .orElse(""))
                .put("fresh", state.isFresh())
                .put(
                        "hindrance",
                        state.hindrance()
                                .filter(_ -> !state.isFresh())
                                .map(HostProblem::toString)
                                .orElse(""))
                .put("pid", state.member().process().map(EtcdProcess::pid).orElse(0L))
                .fields();
    }

    /**
     * Returns how long to wait for the member after a lost connection. The host may have rebooted, and the member may
     * still be starting.
     */
    @Override
    public Duration settlingTime(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        Member member = state.member();
        return member.isStarting()
                ? MemberTimeouts.of(member, call.args().deadline()).start()
                : Duration.ZERO;
    }

    /** Identifies the member's process, so that a restart can be detected. */
    @Override
    public Optional<String> process(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        return state.member().process().map(process -> "process " + process.pid());
    }

    /** The unit shows a crash only if it has a main process, which a pod or a detached container does not give it. */
    @Override
    public Optional<ServiceInstance> service(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        Optional<ServiceInstance> unit = state.member()
                .deployment()
                .unit()
                .map(Deployment.Unit::instance)
                .filter(ServiceInstance::needsProcess);
        return process(state, call).map(process -> unit.orElseGet(() -> ServiceInstance.ofProcess(process)));
    }

    /** With {@code read_only}, lists the changed files or names a wrapper script. */
    @Override
    public Optional<Message> message(RestartNeed state, ModuleCall<MemberRestartArguments> call) {
        Member member = state.member();
        List<String> newer = member.newer();
        Optional<String> script = member.opaqueScript();
        if (!call.args().readOnly() || member.process().isEmpty()) {
            return Optional.empty();
        }
        if (!newer.isEmpty()) {
            return note("changed since etcd was started: " + String.join(", ", newer));
        }
        return script.isEmpty() || !state.isFresh()
                ? Optional.empty()
                : note(
                        "etcd is started by "
                                + script.get()
                                + ", so changes to the script's inputs may not be detected; after such a change, restart with -e etcd_restart_all=true");
    }

    private static Optional<Message> note(String text) {
        return Optional.of(new Message(new Value.Text(text), 0));
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<MemberRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        Optional<HostProblem> obstacle = call.args().peerUrls().isEmpty()
                ? Optional.empty()
                : peerUrlUpdate(host, call).obstacle(discovery);
        if (obstacle.isPresent()) {
            return new GuardVerdict.Denied(obstacle.get().what(), obstacle.get().help(), ModuleCall.nothing());
        }
        return RestartGuard.of(call.args(), PlannedMemberStart.of(act).next())
                .evaluate(host, () -> Etcd.of(host, call).survey(Scope.BEYOND_PLAY, Wait.BRIEF));
    }

    @Override
    public GuardVerdict guardUndo(HostAccess host, ModuleCall<MemberRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        return RestartPreconditions.evaluateRollback(
                Etcd.of(host, call).survey(Scope.BEYOND_PLAY, Wait.BRIEF), host.name());
    }
}
