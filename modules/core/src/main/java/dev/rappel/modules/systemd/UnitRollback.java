package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back the changes to a unit. The unit's files are restored immediately, and its run state is restored after
 * all other files on the host.
 */
final class UnitRollback {
    /**
     * The minimum time to wait for a unit to start during rollback. The value is generous because some services start
     * slowly and systemd enforces its own limit anyway.
     */
    private static final Duration MIN_START_TIMEOUT = Duration.ofMinutes(10);

    private UnitRollback() {}

    static Undo of(UnitState before, ModuleCall<SystemdArguments> call, List<Act> acts) {
        Value unit = new Value.Text(before.unit());
        List<Step> steps = new ArrayList<>();
        List<Step> cleanup = new ArrayList<>();
        for (Act act : acts.reversed()) {
            Optional<UnitAction> linked = UnitAction.of(act).filter(UnitAction::isAboutLinks);
            if (linked.isPresent()) {
                Value word = new Value.Text(linked.get().word());
                steps.add(UnitChangePlanner.run(UnitFileActions.ROLL_BACK, unit, word));
                cleanup.add(UnitChangePlanner.run(UnitFileActions.FORGET, unit, word));
            } else if (act.difference().isPresent()) {
                String path = act.subject();
                String name = path.substring(path.lastIndexOf('/') + 1);
                String old = before.dropIns().get(name);
                Value file = new Value.Text(name);
                Value written = call.text("drop_ins", call.args().dropIns().getOrDefault(name, ""));
                steps.add(
                        old == null
                                ? UnitChangePlanner.run(UnitScripts.NO_DROP_IN, unit, file, written)
                                : UnitChangePlanner.run(
                                        UnitScripts.DROP_IN, unit, file, call.text("drop_ins", old), written));
            }
        }
        if (acts.stream().flatMap(act -> act.effects(UnitAction.class)).anyMatch(UnitAction.RELOAD::equals)) {
            return new Undo.Steps(steps, List.of(UnitReload.undo(before, call.args())), cleanup);
        }
        boolean runs = !before.isRunningOneshot() && acts.stream().anyMatch(UnitChangePlanner::affectsProcess);
        Step then = runs
                ? new Step.Run(new Script(
                        UnitScripts.RESTORE_RUN_STATE,
                        List.of(
                                unit,
                                new Value.Text(invocationId(before)),
                                new Value.Text(before.differs() ? "other" : "same"),
                                new Value.Text(before.get("ActiveState"))),
                        UnitChangePlanner.environment(call.args()),
                        startTimeout(before, call.args().deadline())))
                : UnitChangePlanner.run(UnitScripts.RELOAD);
        return new Undo.Steps(steps, List.of(then), cleanup);
    }

    private static Duration startTimeout(UnitState before, Optional<Duration> deadline) {
        Duration time = deadline.orElseGet(() -> UnitTimeouts.of(before.properties()));
        return time.compareTo(MIN_START_TIMEOUT) < 0 ? MIN_START_TIMEOUT : time;
    }

    /**
     * Returns the previous InvocationID; empty if the unit was neither active nor activating.
     * systemd before 232 has no such ID, so the unit is always restarted.
     */
    private static String invocationId(UnitState before) {
        String id = before.get("InvocationID");
        boolean ran = before.active() || before.get("ActiveState").equals("activating");
        return !ran ? "" : id.isEmpty() ? "unknown" : id;
    }
}
