package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.playbook.model.EnabledGuards;
import java.util.List;
import java.util.Optional;

/** The hazards that the plan finds in how a play uses the guards. */
public final class GuardUseHazards implements HazardSource {
    public static final HazardKind GUARD_OFF = new HazardKind(
            "guard-off",
            HazardKind.Harm.OUTAGE,
            "The play interrupts a cluster member on a host where `rappel_guards: []` turns its bundled guard off",
            "remove `rappel_guards: []`, and the guard takes one member at a time",
            Optional.of(EnabledGuards.VARIABLE),
            true);

    public static final HazardKind EDIT_REVERTED = new HazardKind(
            "handover-reverts-edit",
            HazardKind.Harm.WRONG_RESULT,
            "One play edits the configuration of a service that rewrites it in a handover, such as Redis, and a later play restarts the leader",
            "make the edit in the play that restarts the service");

    @Override
    public List<HazardKind> hazards() {
        return List.of(GUARD_OFF, EDIT_REVERTED);
    }
}
