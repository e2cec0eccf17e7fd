package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathUndo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back the changes to a unit. The unit's files are restored immediately, and its run state is restored after
 * all other files on the host.
 */
public final class UnitRollback {
    /**
     * The minimum time to wait for a unit to start during rollback. The value is generous because some services start
     * slowly and systemd enforces its own limit anyway.
     */
    private static final Duration MIN_START_TIMEOUT = Duration.ofMinutes(10);

    private UnitRollback() {}

    public static Undo of(UnitState before, ModuleCall<SystemdArguments> call, List<Act> acts) {
        Value unit = new Value.Text(before.unit());
        List<Undo.Steps> parts = new ArrayList<>();
        for (Act act : acts) {
            Optional<UnitAction> linked = UnitAction.of(act).filter(UnitAction::isAboutLinks);
            if (linked.isPresent()) {
                parts.add(UnitFileActions.undo(before, linked.get()));
            } else if (act.difference().isPresent()) {
                HostPath path = new HostPath(act.subject());
                parts.add(new Undo.Steps(List.of(
                        UnitChangePlanner.run(UnitScripts.CLEAN_UP_DROP_IN, unit, new Value.Text(path.name())))));
                parts.add(PathUndo.of(
                        path,
                        before.dropIns().containsKey(path.name())
                                ? PathUndo.Original.stamped(before.get("stamp:" + path.name()))
                                : PathUndo.Original.ABSENT,
                        PathUndo.Written.NOTED,
                        call.secret().contains("drop_ins")));
            }
        }
        Undo.Steps files = PathUndo.combine(parts);
        List<Step> steps = files.steps();
        List<Step> cleanup = files.tidy();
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
                                new Value.Text(wasStarting(before) ? "activating" : before.get("ActiveState"))),
                        UnitChangePlanner.environment(call.args()),
                        startTimeout(before, call.args().deadline())))
                : UnitChangePlanner.run(UnitScripts.RELOAD);
        return new Undo.Steps(steps, List.of(then), cleanup);
    }

    private static boolean wasStarting(UnitState before) {
        return before.get("ActiveState").equals("activating") || before.startQueued();
    }

    private static Duration startTimeout(UnitState before, Optional<Duration> deadline) {
        Duration time = UnitTimeouts.of(before, deadline);
        return time.compareTo(MIN_START_TIMEOUT) < 0 ? MIN_START_TIMEOUT : time;
    }

    /**
     * Returns the previous InvocationID; empty if the unit was neither active nor activating.
     * systemd before 232 has no such ID, so the unit is always restarted.
     */
    private static String invocationId(UnitState before) {
        String id = before.get("InvocationID");
        boolean ran = before.active() || wasStarting(before);
        return !ran ? "" : id.isEmpty() ? "unknown" : id;
    }
}
