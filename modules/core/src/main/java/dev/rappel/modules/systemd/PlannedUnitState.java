package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.List;
import java.util.Optional;

/**
 * Records whether a unit is running after a planned action, so that later tasks of any module can predict the unit's
 * state.
 *
 * @param unit the unit's primary name
 * @param running true if the action starts a new process from the files on disk, false if it stops the unit
 */
public record PlannedUnitState(String unit, boolean running) implements Effect {
    /** Whether the last of these acts that enables or disables the unit leaves it without a start at boot. */
    public static boolean isDisabledBy(List<Act> acts, String unit) {
        return acts.stream()
                .filter(act -> act.subject().equals(unit))
                .flatMap(act -> UnitAction.of(act).stream())
                .filter(UnitAction::isAboutLinks)
                .reduce((_, last) -> last)
                .filter(last -> last == UnitAction.DISABLE || last == UnitAction.MASK)
                .isPresent();
    }

    /** Returns whether the unit runs after these acts; empty if none of them starts or stops it. */
    public static Optional<Boolean> runsAfter(List<Act> acts, String unit) {
        return acts.stream()
                .flatMap(act -> act.effects(PlannedUnitState.class))
                .filter(planned -> planned.unit.equals(unit))
                .map(PlannedUnitState::running)
                .reduce((_, last) -> last);
    }
}
