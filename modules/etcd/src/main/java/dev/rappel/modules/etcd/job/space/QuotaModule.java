package dev.rappel.modules.etcd.job.space;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Reports database files that are close to their quota, and suggests how to free space. */
public final class QuotaModule implements ReadOnlyModule<QuotaArguments, List<DatabaseUsage>> {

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
                    Outputs.text(
                            "voters",
                            "A warning about the fullest voting member; empty if none is close to its quota."),
                    Outputs.text(
                            "learners",
                            "Warnings about learners that are close to their quota. Learners cannot be defragmented."));

    @Override
    public ModuleSpec<QuotaArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<List<DatabaseUsage>> observe(ModuleCall<QuotaArguments> call) {
        return new ObservationMethod.Direct<>(host -> DatabaseUsage.ofCluster(Etcd.of(host, call)).stream()
                .filter(DatabaseUsage::isNearQuota)
                .toList());
    }

    @Override
    public Value.MapValue result(List<DatabaseUsage> nearQuota, ModuleCall<QuotaArguments> call) {
        return new ResultBuilder()
                .put(
                        "voters",
                        nearQuota.stream()
                                .filter(usage -> !usage.status().learner())
                                .max(Comparator.comparingLong(DatabaseUsage::percent))
                                .map(QuotaModule::warning)
                                .orElse(""))
                .put(
                        "learners",
                        nearQuota.stream()
                                .filter(usage -> usage.status().learner())
                                .map(QuotaModule::warning)
                                .collect(Collectors.joining("; ")))
                .fields();
    }

    static String warning(DatabaseUsage usage) {
        return usage.describe() + "; " + usage.remedy();
    }
}
