package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.Poller;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Disarms the alarms that a restored cluster has inherited from its snapshot. */
public final class RestoredAlarmsModule implements ResultlessModule<RestoredAlarmsModule.Arguments, Boolean> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Arguments of {@code etcd.restored_alarms}. */
    public record Arguments(
            @Doc("How long to wait for the restored cluster.") @DefaultValue("60s") @ExampleValue("5m")
            Duration timeout,

            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.restored_alarms", Arguments.class, """
            Disarms the alarms that came with a snapshot, which name members that no longer exist, and commits a write. \
            Alarms of the present members stay.\
            """, """
            - name: Disarm the snapshot's alarms
              etcd.restored_alarms:
              become: true
              run_once: true
              when: restore.disarms
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    /** A plan cannot ask the cluster that the run will create. */
    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(call.done().isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean isDone, ModuleCall<Arguments> call) {
        return isDone
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CHANGE, "alarms of the snapshot", "on → off")), true, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        Poller.until(
                host,
                call.args().timeout(),
                POLL_INTERVAL,
                "the restored cluster",
                "the restored cluster does not accept writes",
                () -> {
                    try (EtcdClient rpc = new Etcd(host, call.args().access()).client()) {
                        disarm(rpc);
                        return List.of();
                    } catch (Failure notYet) {
                        Failures.throwIfUnreachable(notYet);
                        return List.of(
                                new ClusterProblem(host.name(), notYet.getMessage(), ClusterProblem.SEE_DIAGNOSIS));
                    }
                });
        return ModuleCall.nothing();
    }

    private static void disarm(EtcdClient rpc) throws Failure, InterruptedException {
        List<Long> members = rpc.members().stream().map(ListedMember::id).toList();
        for (MemberAlarm alarm : rpc.alarms()) {
            if (!members.contains(alarm.member())) {
                rpc.disarm(alarm);
            }
        }
        rpc.leases().nudge();
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
        return new Undo.Nothing();
    }
}
