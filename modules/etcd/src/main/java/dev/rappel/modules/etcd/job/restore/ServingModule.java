package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.Poller;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Waits until a member serves, without needing its credentials. */
public final class ServingModule implements ReadOnlyModule<ServingModule.Arguments, Boolean> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Arguments of {@code etcd.serving}. */
    public record Arguments(
            @Doc("How long to wait.") @DefaultValue("60s") @ExampleValue("5m")
            Duration timeout,

            @Doc("Also commit a write through the member: a lease that is revoked at once. That needs the credentials.")
            @DefaultValue("false")
            @ExampleValue("true")
            boolean write,

            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.serving", Arguments.class, """
            Waits until the member answers a linearizable read, or rejects it for missing or wrong credentials, \
            which etcd does only with a quorum. Use it where the credentials are unknown, as after a restore.\
            """, """
            - name: Wait until the member serves
              etcd.serving:
                timeout: 2m
              become: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(call.done().isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean serves, ModuleCall<Arguments> call) {
        return serves
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(
                                Act.Kind.CHECK,
                                "member",
                                call.args().write() ? "serves, and commits a write" : "serves")),
                        true,
                        Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        Poller.until(
                host, call.args().timeout(), POLL_INTERVAL, "the member to serve", "the member does not serve", () -> {
                    QuorumProbe probe = QuorumProbe.at(host, call.args().access(), QuorumProbe.RECHECK_TIMEOUT);
                    return probe.serves()
                            ? List.of()
                            : List.of(new ClusterProblem(host.name(), probe.detail(), "see etcd-health.yml"));
                });
        if (call.args().write()) {
            try (EtcdClient rpc = new Etcd(host, call.args().access()).client()) {
                rpc.leases().nudge();
            }
        }
        return ModuleCall.nothing();
    }

    @Override
    public Value.MapValue result(Boolean serves, ModuleCall<Arguments> call) {
        return ModuleCall.nothing();
    }
}
