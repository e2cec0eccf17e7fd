package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;

/** A problem on one host that blocks a change, and its remedy. */
public record HostProblem(String what, String help) {
    /** Returns the problem and the remedy on one line. */
    @Override
    public String toString() {
        return what + "; " + help;
    }

    /** Converts the problem to a blocked change. */
    public <S> Change.Blocked<S> blocked() {
        return new Change.Blocked<>(what, help);
    }

    public Hazard toHazard(HazardKind kind) {
        return toHazard(kind, false);
    }

    /** @param waived whether the operator has set the kind's waiver */
    public Hazard toHazard(HazardKind kind, boolean waived) {
        Hazard hazard = kind.of(what, waived);
        return help.isEmpty() ? hazard : hazard.withRemedy(help);
    }
}
