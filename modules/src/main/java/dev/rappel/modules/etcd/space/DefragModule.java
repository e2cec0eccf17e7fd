package dev.rappel.modules.etcd.space;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterSurvey;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.host.RestartGuard;
import dev.rappel.modules.etcd.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.rpc.TimeLimitHelp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Defragments the database of a member where enough space is unused. */
public final class DefragModule implements Module<DefragArguments, DefragModule.State> {
    /**
     * The file as the member tells of it.
     *
     * @param due whether it is to be written anew
     * @param free bytes on its disk, where they matter and can be told
     */
    public record State(long size, long unused, boolean due, OptionalLong free) {}

    public static final ModuleSpec<DefragArguments> SPEC =
            ModuleSpec.of(
                            "etcd.defrag",
                            DefragArguments.class,
                            """
                            The member's database file has little unused space. Where it has more, the member \
                            writes the file anew and gives the space back to the disk. It answers nobody \
                            meanwhile, so the cluster is asked first whether it can spare the member, and a \
                            leader hands leadership over. Deleted keys and old revisions are only unused once \
                            the history is compacted: see `etcd.compaction`.\
                            """,
                            """
                            - name: Give unused space back to the disk
                              etcd.defrag:
                                gain: 500MB
                              become: true
                            """)
                    .results(
                            new DeclaredOutput(
                                    "size", ValueType.Simple.WHOLE, "Bytes of the file."),
                            new DeclaredOutput(
                                    "unused",
                                    ValueType.Simple.WHOLE,
                                    "Bytes of it that hold nothing."));

    /**
     * The new file replaces the old one by a rename that etcd does not make durable before 3.5.37
     * (etcd-io/etcd, server/storage/backend/backend.go): a power cut could bring the old one back.
     */
    private static final String SYNC = "sync -f \"$1/member/snap\" 2>/dev/null || sync";

    private static final String FREE =
            "df -Pk -- \"$1/member/snap\" 2>/dev/null | { read -r _; read -r _ _ _ free _; echo \"$free\"; }";

    /** The next file of etcd's log, which it makes in full while the database is written. */
    private static final long LOG = 64 << 20;

    private static final long KIB = 1024;

    private static final Duration SYNC_TIME = Duration.ofMinutes(5);

    @Override
    public ModuleSpec<DefragArguments> spec() {
        return SPEC;
    }

    private static MemberAccessByHost connections(ModuleCall<DefragArguments> call) {
        return MemberAccessByHost.of(call, DefragArguments::access);
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<DefragArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            MemberAccessByHost connections = connections(call);
            try (EtcdClient rpc = MemberConnector.open(host, connections)) {
                MemberStatus status = rpc.status();
                long unused = Math.max(0, status.dbSize() - status.dbInUse());
                // A learner neither tells alarms nor writes its file anew when asked to.
                boolean due =
                        !status.learner()
                                && (call.args().always()
                                        || unused >= call.args().gain().bytes()
                                        || rpc.alarms().stream().anyMatch(MemberAlarm::isNoSpace)
                                        || DatabaseUsage.query(host, connections)
                                                .filter(DatabaseUsage::isFragmented)
                                                .isPresent());
                return new State(
                        status.dbSize(),
                        unused,
                        due,
                        due ? free(host, connections) : OptionalLong.empty());
            }
        });
    }

    private static OptionalLong free(HostAccess host, MemberAccessByHost connections)
            throws InterruptedException {
        try {
            String folder = MemberConnector.dataDir(host, connections);
            String told = host.run(ScriptFactory.reading(FREE, folder)).out().strip();
            return told.matches("[0-9]+")
                    ? OptionalLong.of(Long.parseLong(told) * KIB)
                    : OptionalLong.empty();
        } catch (Failure unknown) {
            return OptionalLong.empty();
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<DefragArguments> call) {
        // Done once is enough: clients write on meanwhile.
        if (call.done().isPresent() || !state.due) {
            return new Change.None<>();
        }
        // A member that cannot write its log any more ends (server/etcdserver/raft.go).
        long needed = state.size - state.unused + LOG;
        if (state.free.orElse(needed) < needed) {
            return new Change.Blocked<>(
                    "the new file is written beside the old one: %s are needed on the member's disk, and %s are free"
                            .formatted(
                                    QuantityText.size(needed),
                                    QuantityText.size(state.free.orElseThrow())),
                    "make room there, or compact the history first",
                    Change.Lifted.BY_ACTS);
        }
        Act act =
                new Act(
                                Act.Kind.INTERRUPT,
                                "database",
                                "written anew without its unused space",
                                Optional.empty(),
                                true,
                                List.of())
                        .declaring(
                                List.of(
                                        new Disruption(
                                                new Disruption.Unit(call.args().access().unit()),
                                                Disruption.Extent.TEMPORARY)));
        return new Change.Some<>(List.of(act), state, Set.of("size", "unused"));
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<DefragArguments> call, Act act)
            throws Failure, InterruptedException {
        return RestartGuard.forInterruption()
                .ask(host, () -> ClusterSurvey.beyondPlay(host, connections(call)));
    }

    @Override
    public Value.Fields act(HostAccess host, ModuleCall<DefragArguments> call, Act act)
            throws Failure, InterruptedException {
        MemberAccessByHost connections = connections(call);
        if (LeadershipTransfer.is(act)) {
            var _ = new LeadershipTransfer(connections, Optional.empty()).from(host);
            return ModuleCall.nothing();
        }
        String folder = MemberConnector.dataDir(host, connections);
        Step sync = new Step.Run(Script.of(SYNC, SYNC_TIME, new Value.Text(folder)));
        // The less is left to be written, the shorter the member is away.
        StepRunner.run(host, "the database was not defragmented", List.of(sync));
        try (EtcdClient rpc = MemberConnector.open(host, connections)) {
            long before = rpc.status().dbSize();
            try {
                rpc.defragment(call.args().timeout());
            } catch (Failure failure) {
                throw TimeLimitHelp.of(failure, call.args().timeout(), DefragArguments.TIMEOUT);
            }
            StepRunner.run(
                    host,
                    "the new database is in use, and may not survive a power cut yet",
                    List.of(sync));
            host.reportProgress(
                    "%s → %s"
                            .formatted(
                                    QuantityText.size(before),
                                    QuantityText.size(rpc.status().dbSize())));
        }
        return ModuleCall.nothing();
    }

    /** Nothing: the data is the same before and after. */
    @Override
    public Undo undo(State before, ModuleCall<DefragArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.Fields result(State state, ModuleCall<DefragArguments> call) {
        return new ResultBuilder().put("size", state.size).put("unused", state.unused).fields();
    }

    @Override
    public boolean mayDisrupt(Set<String> argumentNames) {
        return true;
    }
}
