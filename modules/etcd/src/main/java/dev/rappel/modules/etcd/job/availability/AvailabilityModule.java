package dev.rappel.modules.etcd.job.availability;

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
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Monitors the cluster's availability to clients, from this task until the end of the run. */
public final class AvailabilityModule implements ResultlessModule<AvailabilityArguments, AvailabilityModule.State> {
    /** Whether monitoring has started. */
    public record State(boolean watched) {}

    private static final String NAME = "availability";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);

    public static final ModuleSpec<AvailabilityArguments> SPEC =
            ModuleSpec.of("etcd.availability", AvailabilityArguments.class, """
                Monitors the cluster's availability to clients from this task until the end \
                of the run, with continuous linearizable reads through every member and \
                optional writes to one key. A read that fails on one member is retried on \
                the others, and counts as an error if none responds within two seconds. The \
                final report shows errors, the longest gap (the time in which a read was \
                waiting and none succeeded), elections and each member's downtime, by phase. \
                Each host of a roll is one phase, and so is each leadership transfer of a \
                roll and each other task. It also shows each member's slowest answer, and \
                the writes of all clients that the members have failed, from their own \
                counters and across restarts and resumes.\
                """, """
                - name: Monitor availability
                  etcd.availability:
                    every: 25ms
                  become: true
                  run_once: true
                """);

    @Override
    public ModuleSpec<AvailabilityArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AvailabilityArguments> call) {
        return new ObservationMethod.Known<>(new State(call.done().isPresent()));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AvailabilityArguments> call) {
        return state.watched
                ? new Change.None<>()
                : new Change.Some<>(
                        List.of(Act.quiet(
                                Act.Kind.CHECK,
                                NAME,
                                "monitored during the run"
                                        + (call.args().writes()
                                                ? ", with writes to "
                                                        + call.args().writeKey()
                                                : ""))),
                        new State(true),
                        Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AvailabilityArguments> call, Act act)
            throws Failure, InterruptedException {
        List<HostAccess> members = host.partitionHosts();
        AtomicReference<Optional<AvailabilityProber>> started = new AtomicReference<>(Optional.empty());
        host.startBackground(NAME, () -> {
            AvailabilityProber prober = new AvailabilityProber(members, call);
            started.set(Optional.of(prober));
            return prober;
        });
        Optional<AvailabilityProber> prober = Objects.requireNonNull(started.get());
        if (prober.isPresent()) {
            prober.get().start();
            // Wait for the probes to start, so that they cover all of the next task.
            prober.get().awaitReady(STARTUP_TIMEOUT);
        }
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<AvailabilityArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }
}
