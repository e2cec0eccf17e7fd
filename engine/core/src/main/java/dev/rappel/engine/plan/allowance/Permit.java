package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import java.util.OptionalInt;

/**
 * One entry of an {@link Allowance}.
 *
 * @param scope which acts it covers
 * @param cause what must have happened first
 * @param iteration the loop iteration that it applies to; empty for all
 */
public record Permit(PermitScope scope, Cause cause, OptionalInt iteration) {
    /** Creates a permit for all iterations. */
    public Permit(PermitScope scope, Cause cause) {
        this(scope, cause, OptionalInt.empty());
    }

    boolean covers(Act act, Evidence evidence) {
        return evidence.shows(cause, act) && scope.covers(act, evidence);
    }
}
