package dev.rappel.modules.etcd.space;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Reports database files that are close to their quota, and suggests how to free space. */
public final class QuotaModule implements ReadOnlyModule<QuotaArguments, QuotaModule.State> {
    /** The members whose file is close to its quota. */
    public record State(List<DatabaseUsage> nearQuota) {
        public State {
            nearQuota = List.copyOf(nearQuota);
        }
    }

    public static final ModuleSpec<QuotaArguments> SPEC = ModuleSpec.of("etcd.quota", QuotaArguments.class, """
        Reports the members whose database file has reached 70% of its \
        quota, and how to free space. One member at its quota stops writes \
        for the whole cluster. This task changes nothing and never blocks \
        the run.\
        """, """
        - name: Compare the databases with their quota
          etcd.quota:
          become: true
          run_once: true
          register: quota
        """)
            .results(
                    new DeclaredOutput(
                            "voters",
                            ValueType.Simple.TEXT,
                            "A warning about the fullest voting member; empty if none is close to its quota."),
                    new DeclaredOutput(
                            "learners",
                            ValueType.Simple.TEXT,
                            "Warnings about learners that are close to their quota. Learners cannot be defragmented."));

    @Override
    public ModuleSpec<QuotaArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<QuotaArguments> call) {
        return new ObservationMethod.Direct<>(host ->
                new State(DatabaseUsage.ofCluster(host, MemberAccessByHost.of(call, QuotaArguments::access)).stream()
                        .filter(DatabaseUsage::isNearQuota)
                        .toList()));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<QuotaArguments> call) {
        return new Change.None<>();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<QuotaArguments> call) {
        return new ResultBuilder()
                .put(
                        "voters",
                        state.nearQuota.stream()
                                .filter(usage -> !usage.status().learner())
                                .max(Comparator.comparingLong(DatabaseUsage::percent))
                                .map(QuotaModule::warning)
                                .orElse(""))
                .put(
                        "learners",
                        state.nearQuota.stream()
                                .filter(usage -> usage.status().learner())
                                .map(QuotaModule::warning)
                                .collect(Collectors.joining("; ")))
                .fields();
    }

    static String warning(DatabaseUsage usage) {
        return usage.describe() + "; " + usage.remedy();
    }
}
