package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import java.util.List;
import java.util.Set;

/** Disarms the CORRUPT alarm once the members that differed have been removed. */
public final class CorruptAlarmModule implements ResultlessModule<CorruptAlarmArguments, Boolean> {

    public static final ModuleSpec<CorruptAlarmArguments> SPEC =
            ModuleSpec.of("etcd.corrupt_alarm", CorruptAlarmArguments.class, """
                Disarms the CORRUPT alarm, so that the cluster accepts writes again. The run first checks \
                that every voter answers and that all agree by hash; otherwise it fails, and names the \
                members that differ from the majority.\
                """, """
                - name: Disarm the CORRUPT alarm
                  etcd.corrupt_alarm:
                  run_once: true
                  become: true
                """);

    @Override
    public ModuleSpec<CorruptAlarmArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<CorruptAlarmArguments> call) {
        return new ObservationMethod.Direct<>(
                host -> Etcd.of(host, call).survey().alarms().stream().anyMatch(MemberAlarm::isCorrupt));
    }

    @Override
    public Change<Boolean> diff(Boolean active, ModuleCall<CorruptAlarmArguments> call) {
        return active
                ? new Change.Some<>(
                        List.of(
                                DataComparator.decisiveCheck("must be identical on all remaining voters"),
                                Act.quiet(Act.Kind.CHANGE, "alarm CORRUPT", "on → off")),
                        false,
                        Set.of())
                : new Change.None<>();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<CorruptAlarmArguments> call, Act act)
            throws Failure, InterruptedException {
        if (act.kind() == Act.Kind.CHECK) {
            DivergenceRules.requireUnanimity(new DataComparator(Etcd.of(host, call))
                    .hashes(HashSettings.of(call, call.args().hash().hashTimeout())));
            return ModuleCall.nothing();
        }
        try (EtcdClient rpc = Etcd.of(host, call).voter()) {
            for (MemberAlarm alarm : rpc.alarms()) {
                if (alarm.isCorrupt()) {
                    rpc.disarm(alarm);
                }
            }
        }
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<CorruptAlarmArguments> call, Change.Some<Boolean> change) {
        return new Undo.Nothing();
    }
}
