package dev.rappel.modules.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DisruptingModule;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.packages.PlannedPackageChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reboots a host and waits until its services are running again. */
public final class RebootModule implements DisruptingModule<RebootArguments, BootState> {
    /**
     * The rollback of a reboot. There is nothing to restore, but this no-op step fails on an unreachable host, so
     * that such a host is not reported as rolled back.
     */
    public static final Undo UNDO = new Undo.Steps(List.of(), List.of(ScriptFactory.step(":")));

    /** The result field that records the reboot. */
    private static final String REBOOTED = "rebooted";

    public static final ModuleSpec<RebootArguments> SPEC = ModuleSpec.of("reboot", RebootArguments.class, """
        Reboots the host. The task is done once the host has booted, systemd has finished \
        starting up, and the services and mounts that were active before are active again; \
        units that had already failed are ignored. The plan names services that are \
        running but not enabled, because they will not start at boot. Service guards are \
        consulted first; etcd's guard refuses if a member's data would not be mounted \
        again. `etcd.reboot` also checks that the member will start with its \
        configuration.\
        """, """
        - name: Boot the new kernel
          reboot:
            only_if_needed: true
            reboot_timeout: 1800
          become: true
        """)
            .results(
                    Outputs.bool(REBOOTED, "Whether this task rebooted the host."),
                    Outputs.decimal("elapsed", "The duration of the reboot in seconds; 0 if there was none."));

    @Override
    public ModuleSpec<RebootArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<BootState> observe(ModuleCall<RebootArguments> call) {
        return new ObservationMethod.Direct<>(
                host -> readBootState(host, call.args().onlyIfNeeded()));
    }

    /** Reads a host's current boot state, for modules that build on a reboot. */
    public static BootState readBootState(HostAccess host, boolean needed) throws Failure, InterruptedException {
        if (host.isLocal()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot reboot " + host.name())
                    .why("it has a local connection, so the reboot would kill this run")
                    .help("run Rappel on another machine, and connect over SSH");
        }
        return BootState.read(host.run(ScriptFactory.reading(BootState.SCRIPT, Boolean.toString(needed))));
    }

    /**
     * Assumes that a reboot is needed if earlier tasks change packages, because the actual need is known only after
     * the packages are installed.
     */
    @Override
    public BootState predict(BootState observed, ModuleCall<RebootArguments> call, List<Act> earlier) {
        return earlier.stream()
                        .flatMap(act -> act.effects(PlannedPackageChanges.class))
                        .findAny()
                        .isPresent()
                ? observed.withRebootReason("earlier tasks change packages")
                : observed;
    }

    /** A reboot can change any state, such as the contents of {@code /run}. */
    @Override
    public boolean changesAnything(ModuleCall<RebootArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public Change<BootState> diff(BootState state, ModuleCall<RebootArguments> call) {
        RebootArguments args = call.args();
        boolean done = call.done().filter(d -> d.fields().containsKey(REBOOTED)).isPresent();
        if (!done
                && EarlierReboot.of(call)
                        .filter(earlier -> earlier.hasBegun(state))
                        .isPresent()) {
            return new Change.Some<>(List.of(EarlierReboot.FINISH), state, Set.of(REBOOTED, "elapsed"));
        }
        if (done || (args.onlyIfNeeded() && state.needs().isEmpty())) {
            return new Change.None<>();
        }
        if (!state.root()) {
            return ScriptFactory.onlyRoot("reboot a host");
        }
        List<Act> acts = new ArrayList<>();
        if (args.preRebootDelay() > 0) {
            acts.add(Act.quiet(
                    Act.Kind.CHECK,
                    "users",
                    "notify, then wait " + args.preRebootDelay() + "s",
                    ScriptFactory.step("! command -v wall >/dev/null || printf '%s\\n' \"$1\" | wall", args.msg())));
        }
        List<String> manual = state.manual();
        acts.add(Act.quiet(
                        Act.Kind.INTERRUPT,
                        "host",
                        manual.isEmpty()
                                ? "reboot"
                                : "reboot; these services are not enabled and will not start at boot: "
                                        + String.join(", ", manual),
                        ScriptFactory.step("systemctl reboot --message=\"$1\"", args.msg()))
                .withAddedEffects(List.of(new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY))));
        return new Change.Some<>(acts, state, Set.of(REBOOTED, "elapsed"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RebootArguments> call, Act act)
            throws Failure, InterruptedException {

        RebootArguments args = call.args();
        if (act.kind() == Act.Kind.CHECK) {
            StepRunner.run(host, "cannot notify logged-in users", act.steps());
            host.pause(Duration.ofSeconds(args.preRebootDelay()));
            return ModuleCall.nothing();
        }
        BootState before = EarlierReboot.isFinishedBy(act)
                ? EarlierReboot.of(call).orElseThrow().before()
                : readBootState(host, false);
        RebootWatch watch = new RebootWatch(host, before, args.timeout(), "reboot_timeout");
        try {
            // The act has no steps if an interrupted run has requested the reboot.
            StepRunner.run(host, host.name() + " was not rebooted", act.steps());
        } catch (Failure failure) {
            // The host may go down before it responds; the next boot ID shows whether it rebooted.
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
        watch.awaitBoot();
        host.pause(Duration.ofSeconds(args.postRebootDelay()));
        if (args.testCommand().isPresent()) {
            watch.awaitSuccess(args.testCommand().get());
        }
        return new ResultBuilder()
                .put(REBOOTED, true)
                .seconds("elapsed", watch.elapsed())
                .fields();
    }

    @Override
    public ObservationMethod<Optional<ResumePoint>> resumePoint(ModuleCall<RebootArguments> call, Act act) {
        return EarlierReboot.resumePoint(act, call.args().timeout());
    }

    @Override
    public Undo undo(BootState before, ModuleCall<RebootArguments> call, Change.Some<BootState> change) {
        return UNDO;
    }

    @Override
    public Value.MapValue result(BootState state, ModuleCall<RebootArguments> call) {
        Value.MapValue given = call.done().orElseGet(ModuleCall::nothing);
        return new ResultBuilder()
                .put(REBOOTED, ResultBuilder.field(given, REBOOTED, new Value.Bool(false)))
                .put("elapsed", ResultBuilder.field(given, "elapsed", new Value.Decimal(0)))
                .fields();
    }
}
