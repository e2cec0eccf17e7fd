package dev.rappel.modules.etcd.space;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdError;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Disarms the NOSPACE alarm, so that the cluster accepts writes again. */
public final class SpaceAlarmModule implements ResultlessModule<SpaceAlarmArguments, List<MemberAlarm>> {

    public static final ModuleSpec<SpaceAlarmArguments> SPEC =
            ModuleSpec.of("etcd.space_alarm", SpaceAlarmArguments.class, """
                Disarms the NOSPACE alarm, so that the cluster accepts writes again. etcd \
                raises it when the database reaches its quota and never clears it. Free \
                space first with `etcd.compaction` and `etcd.defrag`, or raise \
                `quota-backend-bytes`; otherwise the alarm returns immediately and the task \
                fails. It also fails while a learner's file is at its quota, because a \
                learner cannot be defragmented.\
                """, """
                - name: Disarm the NOSPACE alarm
                  etcd.space_alarm:
                  become: true
                  run_once: true
                """);

    @Override
    public ModuleSpec<SpaceAlarmArguments> spec() {
        return SPEC;
    }

    private static MemberAccessByHost connections(ModuleCall<SpaceAlarmArguments> call) {
        return MemberAccessByHost.of(call, SpaceAlarmArguments::access);
    }

    @Override
    public ObservationMethod<List<MemberAlarm>> observe(ModuleCall<SpaceAlarmArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            try (EtcdClient rpc = ClusterQuery.voter(host, connections(call))) {
                return rpc.alarms().stream().filter(MemberAlarm::isNoSpace).toList();
            }
        });
    }

    @Override
    public Change<List<MemberAlarm>> diff(List<MemberAlarm> alarms, ModuleCall<SpaceAlarmArguments> call) {
        return alarms.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CHANGE, "alarm NOSPACE", "on → off")), List.of(), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<SpaceAlarmArguments> call, Act act)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = ClusterQuery.voter(host, connections(call))) {
            for (MemberAlarm alarm : rpc.alarms()) {
                if (alarm.isNoSpace()) {
                    rpc.disarm(alarm);
                }
            }
            // A learner applies writes on its own, so its alarm may come after the check below.
            List<DatabaseUsage> learners = DatabaseUsage.ofCluster(host, connections(call)).stream()
                    .filter(usage -> usage.status().learner() && usage.isFull())
                    .toList();
            if (!learners.isEmpty()) {
                throw Failure.of(
                                Failure.Kind.FAILED, "the NOSPACE alarm is disarmed, but a learner will raise it again")
                        .why(learners.stream().map(DatabaseUsage::describe).collect(Collectors.joining("; ")))
                        .help(learners.stream()
                                .map(DatabaseUsage::learnerRemedy)
                                .collect(Collectors.joining("\n")));
            }
            if (isFull(rpc)) {
                throw Failure.of(Failure.Kind.FAILED, "the NOSPACE alarm was raised again immediately")
                        .why("the database is " + QuantityText.size(rpc.status().dbSize()) + ", which is at the quota")
                        .help("delete unneeded keys, or raise quota-backend-bytes");
            }
        }
        return ModuleCall.nothing();
    }

    /**
     * Grants a lease to trigger the quota check, which etcd runs only on writes
     * (api/v3rpc/quota.go).
     */
    private static boolean isFull(EtcdClient rpc) throws Failure, InterruptedException {
        try {
            rpc.leases().nudge();
        } catch (Failure refused) {
            if (refused.is(EtcdError.NO_SPACE)) {
                return true;
            }
            throw refused;
        }
        return rpc.alarms().stream().anyMatch(MemberAlarm::isNoSpace);
    }

    @Override
    public Undo undo(
            List<MemberAlarm> before, ModuleCall<SpaceAlarmArguments> call, Change.Some<List<MemberAlarm>> change) {
        return new Undo.Nothing();
    }
}
