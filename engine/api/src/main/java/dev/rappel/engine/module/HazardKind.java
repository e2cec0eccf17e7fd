package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;

/**
 * Declares a kind of {@link Hazard}, as a constant that a {@link HazardSource} lists.
 *
 * @param name what {@code --accept} takes: lower-case words, joined by hyphens. It never changes
 * @param reason what Rappel has seen and what would follow, for the manual
 * @param remedy what to do instead of accepting it
 * @param waiver the variable or keyword that also accepts it
 * @param needsWaiver whether only the waiver accepts it, because that also changes how the play runs
 */
public record HazardKind(
        String name, Harm harm, String reason, String remedy, Optional<String> waiver, boolean needsWaiver) {

    /** What a hazard would do. */
    public enum Harm {
        DATA_LOSS,
        OUTAGE,
        LEAK,
        REPEATED_SIDE_EFFECT,
        WRONG_RESULT
    }

    public HazardKind(String name, Harm harm, String reason, String remedy) {
        this(name, harm, reason, remedy, Optional.empty(), false);
    }

    /** Returns this kind with a variable that also accepts it. */
    public HazardKind withWaiver(String variable) {
        return new HazardKind(name, harm, reason, remedy, Optional.of(variable), false);
    }

    /** Returns the waiver without the value that it may name. */
    public Optional<String> waiverVariable() {
        return waiver.map(assignment -> assignment.split("=", 2)[0]);
    }

    /** @param evidence what was seen, with the actual values, and what would follow from it */
    public Hazard of(String evidence) {
        return new Hazard(name, harm, List.of(), "", evidence, remedy, Optional.empty());
    }

    /**
     * Like {@link #of(String)}, for a kind with a waiver.
     *
     * @param waived whether the operator has set the waiver
     */
    public Hazard of(String evidence, boolean waived) {
        return waived ? of(evidence).acceptedBy(waiver.orElseThrow()) : of(evidence);
    }
}
