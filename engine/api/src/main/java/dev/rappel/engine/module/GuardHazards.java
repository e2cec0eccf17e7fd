package dev.rappel.engine.module;

import java.util.List;

/** The hazards that any service guard may raise. */
public final class GuardHazards implements HazardSource {
    /** The engine also raises it for a member's denial with the reason {@link GuardVerdict.Reason#UNKNOWN_STATE}. */
    public static final HazardKind CANNOT_ANSWER = new HazardKind(
            "guard-cannot-answer",
            HazardKind.Harm.OUTAGE,
            "A task interrupts a member, and its guard cannot tell whether the cluster can spare it",
            "give the guard what the plan names, such as a login or `become: true`");

    @Override
    public List<HazardKind> hazards() {
        return List.of(CANNOT_ANSWER);
    }
}
