package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.TimeLimitHelp;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.change.restart.RestartGuard;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.PatchRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Defragments a member's database if enough of it is unused. */
public final class DefragModule implements DisruptingModule<DefragArguments, DefragModule.State> {
    /**
     * The state of the member's database file.
     *
     * @param due whether it needs defragmenting
     * @param free the free disk space in bytes; empty if unknown or not needed
     * @param anyPatch whether the operator accepts the bugs of its release
     */
    public record State(
            long size,
            long unused,
            boolean learner,
            boolean due,
            OptionalLong free,
            Optional<VersionNumber> version,
            boolean anyPatch) {}

    private static final NoteKind SNAPSHOT_RACE = new NoteKind("etcd-defrag-snapshot-race");
    private static final NoteKind SPACE_UNKNOWN = new NoteKind("etcd-defrag-space-unknown");

    public static final ModuleSpec<DefragArguments> SPEC = ModuleSpec.of("etcd.defrag", DefragArguments.class, """
        Defragments the member's database if enough of it is unused, \
        returning the space to the file system. The member serves no \
        requests meanwhile, so the quorum is checked first and a leader \
        transfers leadership. Deleted keys and old revisions count as unused \
        only after the history is compacted: see `etcd.compaction`.\
        """, """
        - name: Defragment the database
          etcd.defrag:
            gain: 500MB
          become: true
        """)
            .results(
                    Outputs.integer("size", "The size of the database file in bytes."),
                    Outputs.integer("unused", "The unused bytes in the database file."),
                    Outputs.bool("due", "Whether the database needs defragmenting."));

    /**
     * Flushes the defragmented database to disk. Before 3.5.37, etcd does not sync the rename that replaces the old
     * file (server/storage/backend/backend.go), so a power failure could bring the old file back.
     */
    private static final String SYNC = ShellResource.DURABLE + "flush \"$1/member/snap/db\"";

    private static final String FREE_SPACE_SCRIPT =
            "df -Pk -- \"$1/member/snap\" 2>/dev/null | { read -r _; read -r _ _ _ free _; echo \"$free\"; }";

    /** The size of the next WAL segment, which etcd may preallocate during defragmentation. */
    private static final long WAL_SEGMENT_BYTES = 64 << 20;

    private static final long KIB = 1024;

    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public ModuleSpec<DefragArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<DefragArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            MemberAccessByHost connections = MemberAccessByHost.of(call);
            try (EtcdClient rpc = new Etcd(host, connections).client()) {
                MemberStatus status = rpc.status();
                long unused = Math.max(0, status.dbSize() - status.dbInUse());
                // A learner rejects both alarm and defragment requests.
                boolean due = !status.learner()
                        && (call.args().always()
                                || unused >= call.args().gain().bytes()
                                || (call.args().onAlarm()
                                        && rpc.alarms().stream().anyMatch(MemberAlarm::isNoSpace))
                                || DatabaseUsage.query(new Etcd(host, connections))
                                        .filter(DatabaseUsage::isFragmented)
                                        .isPresent());
                return new State(
                        status.dbSize(),
                        unused,
                        status.learner(),
                        due,
                        due ? free(new Etcd(host, connections)) : OptionalLong.empty(),
                        VersionNumber.parse(status.version()),
                        call.variables().read(PatchRules.AnyPatch.class).anyPatch());
            }
        });
    }

    private static OptionalLong free(Etcd etcd) throws InterruptedException {
        try {
            String dataDir = MemberConnector.dataDir(etcd);
            String output = SafetyQuery.of("the free disk space", FREE_SPACE_SCRIPT, dataDir)
                    .output(etcd.host())
                    .strip();
            return output.matches("[0-9]+") ? OptionalLong.of(Long.parseLong(output) * KIB) : OptionalLong.empty();
        } catch (Failure unknown) {
            return OptionalLong.empty();
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<DefragArguments> call) {
        if (!defragments(state, call)) {
            return new Change.None<>();
        }
        // A member that cannot write its WAL exits (server/etcdserver/raft.go).
        long needed = state.size - state.unused + WAL_SEGMENT_BYTES;
        if (state.free.orElse(needed) < needed) {
            return new Change.Blocked<>(
                    "defragmenting writes a second copy of the database: it needs %s on the member's disk, but only %s is free"
                            .formatted(QuantityText.size(needed), QuantityText.size(state.free.orElseThrow())),
                    "free up disk space, or compact the history first",
                    Change.Lifted.BY_ACTS);
        }
        Act act = Act.quiet(Act.Kind.INTERRUPT, "database", "defragment")
                .withAddedEffects(List.of(
                        NoticeableStep.DEFRAGMENT,
                        new Disruption.Stall(),
                        new Disruption(new Disruption.Unit(call.args().access().unit()), Disruption.Extent.TEMPORARY)));
        return new Change.Some<>(List.of(act), state, Set.of("size", "unused", "due"));
    }

    /** It does so only once per run, because clients keep writing. */
    private static boolean defragments(State state, ModuleCall<DefragArguments> call) {
        return state.due && call.done().isEmpty() && !call.args().readOnly();
    }

    @Override
    public Notices notices(State state, ModuleCall<DefragArguments> call) {
        if (!defragments(state, call)) {
            return Notices.NONE;
        }
        List<Notice> notices = new ArrayList<>();
        state.version.flatMap(release -> ofRelease(release, state.anyPatch)).ifPresent(notices::add);
        if (state.free.isEmpty()) {
            notices.add(SPACE_UNKNOWN.of("cannot check the free disk space for a copy of the database"));
        }
        return Notices.of(notices);
    }

    private static Optional<Notice> ofRelease(VersionNumber release, boolean anyPatch) {
        Optional<String> inconsistency = EtcdVersions.inconsistencyWarning(release);
        if (inconsistency.isPresent()) {
            return Optional.of(
                    ChangeHazards.UNSAFE_DEFRAG
                            .of(inconsistency.get(), anyPatch)
                            .withRemedy(
                                    "upgrade it first with etcd-patch.yml. That needs a cluster without an alarm: during one, take a backup and accept this"));
        }
        // Only a member that lags gets a snapshot, and the guard has just seen this one serve.
        return EtcdVersions.DEFRAG_DURING_SNAPSHOT.includes(release)
                ? Optional.of(
                        SNAPSHOT_RACE.of(
                                "etcd " + release.written()
                                        + " can corrupt its data if it receives a snapshot from the leader meanwhile; later patches do not"))
                : Optional.empty();
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<DefragArguments> call, Act act)
            throws Failure, InterruptedException {
        return RestartGuard.forInterruption()
                .evaluate(host, () -> Etcd.of(host, call).survey(Scope.BEYOND_PLAY, Wait.BRIEF));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<DefragArguments> call, Act act)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        if (LeadershipTransfer.is(act)) {
            var _ = new LeadershipTransfer(etcd.connections(), Optional.empty(), ImpactSettings.of(call)).from(host);
            return ModuleCall.nothing();
        }
        String dataDir = MemberConnector.dataDir(etcd);
        Step sync = ScriptFactory.step(SYNC, SYNC_TIMEOUT, dataDir);
        // Flushing dirty pages first shortens the time that the member is unavailable.
        StepRunner.run(host, "the database was not defragmented", List.of(sync));
        try (EtcdClient rpc = etcd.client()) {
            long before = rpc.status().dbSize();
            try {
                rpc.defragment(call.args().timeout());
            } catch (Failure failure) {
                throw TimeLimitHelp.of(failure, call.args().timeout(), DefragArguments.TIMEOUT);
            }
            StepRunner.run(
                    host,
                    "the defragmented database is in use, but may not survive a power failure yet",
                    List.of(sync));
            host.reportOutcome("database %s → %s"
                    .formatted(
                            QuantityText.size(before),
                            QuantityText.size(rpc.status().dbSize())));
        }
        return ModuleCall.nothing();
    }

    /** There is nothing to undo, because defragmenting does not change the data. */
    @Override
    public Undo undo(State before, ModuleCall<DefragArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<DefragArguments> call) {
        return new ResultBuilder()
                .put("size", state.size)
                .put("unused", state.unused)
                .put("due", state.due)
                .fields();
    }

    /** Gives the reason if the database is left as it is. */
    @Override
    public Optional<Message> message(State state, ModuleCall<DefragArguments> call) {
        if (state.due || call.done().isPresent() || call.args().readOnly()) {
            return Optional.empty();
        }
        String reason = state.learner
                ? "etcd cannot defragment a learner"
                : "etcd_defrag_gain is " + QuantityText.size(call.args().gain().bytes());
        String text = "skipped: %s of %s unused; %s"
                .formatted(QuantityText.size(state.unused), QuantityText.size(state.size), reason);
        return Optional.of(new Message(new Value.Text(text), 0));
    }
}
