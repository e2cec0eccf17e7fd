package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rollback of a unit: its files at once, its process once all files of the host are back. */
final class UnitRollback {
    /**
     * Least time for a start: what is slow is so on the way back too, and systemd has its own end.
     */
    private static final Duration STARTING = Duration.ofMinutes(10);

    private UnitRollback() {}

    static Undo of(
            UnitState before, ModuleCall<SystemdArguments> call, Change.Some<UnitState> change) {
        Value unit = new Value.Text(before.unit());
        List<Step> steps = new ArrayList<>();
        List<Step> tidy = new ArrayList<>();
        for (Act act : change.acts().reversed()) {
            Optional<UnitAction> linked = UnitAction.of(act).filter(UnitAction::isAboutLinks);
            if (linked.isPresent()) {
                Value word = new Value.Text(linked.get().word());
                steps.add(UnitChangePlanner.run(UnitFileActions.BACK, unit, word));
                tidy.add(UnitChangePlanner.run(UnitFileActions.FORGET, unit, word));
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
                                        UnitScripts.DROP_IN,
                                        unit,
                                        file,
                                        call.text("drop_ins", old),
                                        written));
            }
        }
        if (change.acts().stream()
                .flatMap(act -> act.effects(UnitAction.class))
                .anyMatch(UnitAction.RELOAD::equals)) {
            return new Undo.Steps(steps, List.of(UnitReload.undo(before, call.args())), tidy);
        }
        boolean runs =
                !before.working()
                        && change.acts().stream().anyMatch(UnitChangePlanner::isAboutWhatRuns);
        Step then =
                runs
                        ? new Step.Run(
                                new Script(
                                        UnitScripts.AS_BEFORE,
                                        List.of(
                                                unit,
                                                new Value.Text(life(before)),
                                                new Value.Text(before.differs() ? "other" : "same"),
                                                new Value.Text(before.get("ActiveState"))),
                                        UnitChangePlanner.environment(call.args()),
                                        starting(before, call.args().deadline())))
                        : UnitChangePlanner.run(UnitScripts.RELOAD);
        return new Undo.Steps(steps, List.of(then), tidy);
    }

    private static Duration starting(UnitState before, Optional<Duration> deadline) {
        Duration time = deadline.orElseGet(() -> UnitTimeouts.of(before.properties()));
        return time.compareTo(STARTING) < 0 ? STARTING : time;
    }

    /**
     * Empty where it neither ran nor was about to. Before systemd 232 lives have no id: then it is
     * started anew.
     */
    private static String life(UnitState before) {
        String id = before.get("InvocationID");
        boolean ran = before.active() || before.get("ActiveState").equals("activating");
        return !ran ? "" : id.isEmpty() ? "unknown" : id;
    }
}
