package dev.rappel.modules.etcd.job.space;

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
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Disarms the NOSPACE alarm, so that the cluster accepts writes again. */
public final class SpaceAlarmModule implements ResultlessModule<SpaceAlarmArguments, SpaceAlarmModule.State> {
    /**
     * The state of the alarm.
     *
     * @param imminent whether a member is so close to its quota that writes may raise the alarm at any time; only a plan asks
     * @param expected whether the alarm may be raised by the time that the task runs
     *
     */
    public record State(boolean raised, boolean imminent, boolean expected) {}

    public static final ModuleSpec<SpaceAlarmArguments> SPEC =
            ModuleSpec.of("etcd.space_alarm", SpaceAlarmArguments.class, """
                Disarms the NOSPACE alarm, so that the cluster accepts writes again. etcd \
                raises it when the database reaches its quota and never clears it. Free \
                space first with `etcd.compaction` and `etcd.defrag`, or raise \
                `quota-backend-bytes`; while a member is at its quota, \
                the alarm stays and the task fails. A learner cannot be defragmented.\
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

    @Override
    public ObservationMethod<State> observe(ModuleCall<SpaceAlarmArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            try (EtcdClient rpc = Etcd.of(host, call).voter()) {
                return new State(
                        rpc.alarms().stream().anyMatch(MemberAlarm::isNoSpace),
                        host.isPlanning()
                                && DatabaseUsage.ofCluster(Etcd.of(host, call)).stream()
                                        .anyMatch(usage -> usage.isFull() || usage.isFragmented()),
                        false);
            }
        });
    }

    @Override
    public State predict(State observed, ModuleCall<SpaceAlarmArguments> call, List<Act> earlier) {
        return new State(observed.raised, observed.imminent, observed.imminent);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<SpaceAlarmArguments> call) {
        return state.raised || state.expected
                ? new Change.Some<>(
                        List.of(Act.quiet(
                                Act.Kind.CHANGE,
                                "alarm NOSPACE",
                                state.raised ? "on → off" : "disarm, if writes have raised it by then")),
                        new State(false, false, false),
                        Set.of())
                : new Change.None<>();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<SpaceAlarmArguments> call, Act act)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = Etcd.of(host, call).voter()) {
            // Each member applies writes on its own, so its alarm may come after the check below.
            List<DatabaseUsage> full = DatabaseUsage.ofCluster(Etcd.of(host, call)).stream()
                    .filter(usage -> usage.status().learner()
                            ? usage.isFull()
                            : usage.status().dbSize() >= usage.quota())
                    .toList();
            if (!full.isEmpty()) {
                throw Failure.of(Failure.Kind.FAILED, "the NOSPACE alarm stays, because a member would raise it again")
                        .why(full.stream().map(DatabaseUsage::describe).collect(Collectors.joining("; ")))
                        .help(full.stream()
                                .map(DatabaseUsage::remedy)
                                .distinct()
                                .collect(Collectors.joining("\n")));
            }
            for (MemberAlarm alarm : rpc.alarms()) {
                if (alarm.isNoSpace()) {
                    rpc.disarm(alarm);
                }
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
    public Undo undo(State before, ModuleCall<SpaceAlarmArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }
}
