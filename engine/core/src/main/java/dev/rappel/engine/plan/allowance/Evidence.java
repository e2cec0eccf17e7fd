package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is known when a call's acts are compared with an {@link Allowance}.
 *
 * @param causes the causes that have occurred on the machine
 * @param subjectCauses the causes that have occurred for certain subjects only
 * @param removals what the call says it removes, with the arguments that it has now
 */
public record Evidence(Set<Cause> causes, Map<String, Set<Cause>> subjectCauses, List<String> removals) {
    /** Nothing has run. */
    public static final Evidence BEFORE_RUN = new Evidence(Set.of(), Map.of(), List.of());

    /** The run has started, and has not changed the machine. */
    public static final Evidence UNCHANGED = new Evidence(Set.of(Cause.RUN), Map.of(), List.of());

    public Evidence {
        causes = Set.copyOf(causes);
        subjectCauses = Map.copyOf(subjectCauses);
        removals = List.copyOf(removals);
    }

    boolean shows(Cause cause, Act act) {
        return cause == Cause.NONE
                || causes.contains(cause)
                || subjectCauses.getOrDefault(act.subject(), Set.of()).contains(cause);
    }
}
