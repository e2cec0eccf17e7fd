package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.TimeLimitHelp;
import dev.rappel.modules.etcd.access.survey.Etcd;
import java.util.List;
import java.util.Set;

/** Compacts the cluster's key-value history. */
public final class CompactionModule implements Module<CompactionArguments, CompactionModule.State> {
    /**
     * The state of the history.
     *
     * @param revision the latest revision
     * @param done whether the history is already compacted as far as requested
     */
    public record State(long revision, boolean done) {}

    public static final ModuleSpec<CompactionArguments> SPEC = ModuleSpec.of(
                    "etcd.compaction", CompactionArguments.class, """
                    Compacts the history on all members, keeping only the latest \
                    revisions. The freed space stays in the database file until \
                    `etcd.defrag` releases it. Reports how much of the data was history \
                    and how much is current keys.\
                    """, """
                    - name: Compact the history
                      etcd.compaction:
                        keep: 10000
                      become: true
                      run_once: true
                    """)
            .results(Outputs.integer("revision", "The latest revision."));

    @Override
    public ModuleSpec<CompactionArguments> spec() {
        return SPEC;
    }

    private static long oldest(long revision, CompactionArguments args) {
        return revision - args.keep();
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<CompactionArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            try (EtcdClient rpc = Etcd.of(host, call).voter()) {
                long revision = rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
                long oldest = oldest(revision, call.args());
                return new State(revision, oldest <= 1 || rpc.isCompacted(oldest - 1));
            }
        });
    }

    @Override
    public Change<State> diff(State state, ModuleCall<CompactionArguments> call) {
        // Compact only once per run, because clients keep adding revisions.
        return state.done || call.done().isPresent()
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(
                                Act.Kind.CHANGE,
                                "history",
                                call.args().keep() == 0
                                        ? "compact, keeping only the latest revision"
                                        : "compact, keeping the latest "
                                                + QuantityText.count(call.args().keep() + 1, "revision"))),
                        new State(state.revision, true),
                        Set.of("revision"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<CompactionArguments> call, Act act)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = Etcd.of(host, call).voter()) {
            long before = rpc.status().dbInUse();
            long oldest = oldest(rpc.linearizableRead(EtcdClient.CALL_TIMEOUT), call.args());
            try {
                rpc.compact(oldest, call.args().timeout());
            } catch (Failure failure) {
                throw TimeLimitHelp.of(failure, call.args().timeout(), DefragArguments.TIMEOUT);
            }
            long after = rpc.status().dbInUse();
            host.reportOutcome("compacted to revision %d; %s of %s in use were old revisions; %s remain in use for %s"
                    .formatted(
                            oldest,
                            QuantityText.size(Math.max(0, before - after)),
                            QuantityText.size(before),
                            QuantityText.size(after),
                            QuantityText.count(rpc.countKeys(), "key")));
            return ModuleCall.nothing();
        }
    }

    @Override
    public Undo undo(State before, ModuleCall<CompactionArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("compacted revisions cannot be restored");
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<CompactionArguments> call) {
        return new ResultBuilder().put("revision", state.revision).fields();
    }
}
