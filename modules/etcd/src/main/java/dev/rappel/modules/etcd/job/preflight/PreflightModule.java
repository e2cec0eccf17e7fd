package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.binary.ReleaseArchive;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Checks that nothing blocks a change of version, and reports all problems at once. */
public record PreflightModule(MemberDiscovery discovery, LocalReleaseCache releases)
        implements Module<PreflightArguments, PreflightModule.State> {
    /** The observed state, opaque to other classes. */
    public static final class State {
        private final PreflightContext situation;

        /** The size of the largest member's v2 data; empty if there is none or it does not matter to the step. */
        private final OptionalLong v2Bytes;

        /** The voters that accept no new peer connections, beside which the guard restarts no other. */
        private final List<ClusterProblem> isolated;

        State(PreflightContext situation, OptionalLong v2Bytes, List<ClusterProblem> isolated) {
            this.isolated = isolated;
            this.v2Bytes = v2Bytes;
            this.situation = situation;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state
                    && state.situation.equals(situation)
                    && state.v2Bytes.equals(v2Bytes)
                    && state.isolated.equals(isolated);
        }

        @Override
        public int hashCode() {
            return Objects.hash(situation, v2Bytes, isolated);
        }
    }

    public static final ModuleSpec<PreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.preflight", PreflightArguments.class, """
                    Checks that nothing blocks a version change. The checks run on all hosts in parallel \
                    and cover: one minor version at a time, patches with known bugs, authentication, \
                    learners, a downgrade in progress, alarms, members that are down, agreement between \
                    the member list and the inventory, free space, the release's architecture, clocks, \
                    units, and options that the target version lacks. All problems are reported at once, \
                    before anything is changed. An interrupted change may resume, and a completed one \
                    passes. The plan also names the metrics that the target version does not export, and \
                    what v2 data means for a change between 3.4 and 3.5.\
                    """, """
                    - name: Run the preflight checks
                      etcd.preflight:
                        to: 3.6.18
                        archive: etcd-v3.6.18-linux-amd64.tar.gz
                      become: true
                      run_once: true
                    """)
            .results(
                    Outputs.texts("rewrites", "The rewrites that will be applied to the members' configuration."),
                    Outputs.integer("left", "How many members do not run the target version yet."),
                    Outputs.text("version", "The target version, with the release's patch if it is known."),
                    Outputs.bool("authentication", "False if authentication is known to be disabled."),
                    Outputs.texts(
                            "removed_metrics", "The Prometheus metrics that the target version does not export."));

    @Override
    public ModuleSpec<PreflightArguments> spec() {
        return SPEC;
    }

    private static ArchiveRequest archiveRequest(ModuleCall<PreflightArguments> call) {
        return ArchiveRequest.of(
                call,
                call.args().archive().orElse(""),
                call.args().archiveOptions(),
                call.args().back());
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<PreflightArguments> call) {
        return releases.archives().downloaded(archiveRequest(call));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<PreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            // First, so that the observation does not age during a download.
            var _ = releases.archives().get(host, archiveRequest(call));
            // The run of a saved plan has locked its hosts before it checked the plan, and starts with that
            // observation.
            return host.share(
                    List.of(
                            call.args(),
                            host.name(),
                            host.partitionHosts().stream().map(HostAccess::name).toList()),
                    MemberDiscovery.LIFETIME,
                    () -> inspect(host, call));
        });
    }

    private State inspect(HostAccess host, ModuleCall<PreflightArguments> call) throws Failure, InterruptedException {
        PreflightArguments args = call.args();
        Etcd etcd = Etcd.of(host, call);
        // In a run the guard makes these probes, right before each restart. A rollback must work on a degraded cluster.
        boolean probesPeers = host.isPlanning() && !args.back();
        try (Parallel.Pending<List<ClusterProblem>> isolated =
                Parallel.start(() -> probesPeers ? PeerConnections.isolatedVoters(etcd, etcd.survey()) : List.of())) {
            PreflightContext context = PreflightContext.at(etcd, call, discovery, releases);
            return new State(
                    context,
                    v2Bytes(host, context, VersionStep.of(context, args)),
                    PreflightChecks.left(context, args) > 0 ? isolated.get() : List.of());
        }
    }

    private static OptionalLong v2Bytes(HostAccess host, PreflightContext context, VersionStep step)
            throws Failure, InterruptedException {
        if (!step.involves34()) {
            return OptionalLong.empty();
        }
        Map<String, Member> members = new HashMap<>();
        context.hosts().forEach(report -> report.member().ifPresent(member -> members.put(report.host(), member)));
        return Parallel.all(host.partitionHosts(), each -> {
                    Member member = members.get(each.name());
                    return member == null ? OptionalLong.empty() : V2KeysCheck.size(each, member);
                })
                .stream()
                .flatMapToLong(OptionalLong::stream)
                .max();
    }

    private static Duration startDeadline(State state, PreflightArguments args) {
        return state.situation.hosts().stream()
                .flatMap(report -> report.member().stream())
                .map(member -> MemberTimeouts.of(member, args.startDeadline()).start())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static RemovedMetrics removedMetrics(State state, PreflightArguments args) {
        VersionStep step = VersionStep.of(state.situation, args);
        return RemovedMetrics.between(step.from(), step.to());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<PreflightArguments> call) {
        List<ClusterProblem> findings = new ArrayList<>(PreflightChecks.of(
                state.situation,
                call.args(),
                MembersOutsidePlay.excluding(call.excludedHosts().get().keySet())));
        findings.addAll(state.isolated);
        if (!findings.isEmpty()) {
            return new Change.Blocked<>(ProblemsText.seen(findings), ProblemsText.help(findings));
        }
        // The check of each archive appears once, in the plan.
        boolean installs = PreflightChecks.left(state.situation, call.args()) > 0
                && call.done().isEmpty();
        List<Act> checks = state.situation.releases().archives().stream()
                .map(ReleaseArchive::notice)
                .toList();
        return installs && !checks.isEmpty() ? new Change.Some<>(checks, state, Set.of()) : new Change.None<>();
    }

    @Override
    public Notices notices(State state, ModuleCall<PreflightArguments> call) {
        Notices notices = new PreflightNotices(state.situation, call.args()).find();
        return state.v2Bytes.isEmpty()
                ? notices
                : notices.and(
                        Notices.of(V2DataNotice.of(state.v2Bytes.getAsLong(), startDeadline(state, call.args()))));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<PreflightArguments> call, Act act) {
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<PreflightArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<PreflightArguments> call) {
        return new ResultBuilder()
                .put("rewrites", rewrites(state, call))
                .put("left", PreflightChecks.left(state.situation, call.args()))
                .put("version", state.situation.target(call.args().to()).written())
                .put("authentication", state.situation.authStatus() != AuthStatus.OFF)
                .put("removed_metrics", removedMetrics(state, call.args()).names())
                .fields();
    }

    private static Value.ListValue rewrites(State state, ModuleCall<PreflightArguments> call) {
        return new Value.ListValue(PreflightChecks.rewrites(state.situation, call.args()).stream()
                .<Value>map(Value.Text::new)
                .toList());
    }

    /** Reports the configuration changes with {@code -v}. The plan of {@code etcd.config} shows them line by line. */
    @Override
    public Optional<Message> message(State state, ModuleCall<PreflightArguments> call) {
        Value.ListValue rewrites = rewrites(state, call);
        return rewrites.items().isEmpty() ? Optional.empty() : Optional.of(new Message(rewrites, 1));
    }
}
