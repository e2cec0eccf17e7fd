package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reloads a running unit, and reloads it again once a rollback has restored its files. */
public final class UnitReload {
    /** The systemd property that says whether a unit supports reloading. */
    static final String CAN_RELOAD = "CanReload";

    /** The field of {@link ModuleCall#done} that records the reload. */
    static final String RELOADED = "reloaded";

    private static final String SCRIPT = ScriptFactory.text(UnitReload.class, "reload.sh");

    private UnitReload() {}

    static boolean isDone(ModuleCall<SystemdArguments> call) {
        return call.done().filter(done -> done.fields().containsKey(RELOADED)).isPresent();
    }

    /**
     * Returns the reload action. A reload counts as a disruption because it can kill the process. For example, etcd
     * exits on SIGHUP.
     */
    public static Act act(UnitState state, Optional<Duration> deadline) {
        return Act.quiet(Act.Kind.INTERRUPT, state.unit(), UnitAction.RELOAD.word(), step(state, deadline, "reload"))
                .withAddedEffects(List.of(
                        UnitAction.RELOAD,
                        new Disruption.Reload(),
                        new Disruption(new Disruption.Unit(state.unit()), Disruption.Extent.TEMPORARY)));
    }

    static Step undo(UnitState before, SystemdArguments args) {
        return step(before, args.deadline(), "rollback");
    }

    private static Step step(UnitState state, Optional<Duration> given, String mode) {
        Duration deadline = given.orElseGet(() -> UnitTimeouts.of(state.properties()));
        return new Step.Run(Script.of(SCRIPT, deadline, new Value.Text(state.unit()), new Value.Text(mode)));
    }
}
