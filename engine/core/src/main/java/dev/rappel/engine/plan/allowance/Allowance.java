package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a plan approves for one task on one host.
 *
 * <p>An allowance is an upper bound, written by {@code AllowancePlanner}. Each permit counts only once there is {@link
 * Evidence} of its cause, so a host on which no command has run is held to the acts that the plan shows.
 */
public record Allowance(List<Permit> permits) {
    public static final Allowance NONE = new Allowance(List.of());

    public Allowance {
        permits = List.copyOf(permits);
    }

    /**
     * Returns the acts that would modify the host and that no permit covers. Saved plans, fleets and runs all compare
     * acts with this function.
     */
    public List<Act> unapproved(List<Act> needed, Evidence evidence) {
        Map<ExactAct, Integer> unused = new HashMap<>();
        for (Permit permit : permits) {
            if (permit.cause() == Cause.NONE && permit.scope() instanceof PermitScope.Acts(List<Act> planned)) {
                planned.forEach(act -> unused.merge(new ExactAct(act), 1, Integer::sum));
            }
        }
        List<Act> unapproved = new ArrayList<>();
        for (Act act : needed) {
            boolean approved = !act.kind().changes()
                    || act.isPrecaution()
                    || unused.merge(new ExactAct(act), -1, Integer::sum) >= 0
                    || permits.stream().anyMatch(permit -> permit.covers(act, evidence));
            if (!approved) {
                unapproved.add(act);
            }
        }
        return unapproved;
    }

    /** Returns the part that applies to one iteration of the task's loop. */
    public Allowance forIteration(int iteration) {
        return new Allowance(permits.stream()
                .filter(permit -> permit.iteration().orElse(iteration) == iteration)
                .toList());
    }

    public Allowance plus(Allowance other) {
        return new Allowance(
                Stream.concat(permits.stream(), other.permits.stream()).toList());
    }

    /** Returns the scopes of one type, whatever their cause. */
    public <S extends PermitScope> Stream<S> scopes(Class<S> type) {
        return permits.stream().map(Permit::scope).filter(type::isInstance).map(type::cast);
    }

    /** Returns the names of what the task may remove beyond its planned acts. */
    public List<String> removals() {
        return scopes(PermitScope.Removals.class)
                .flatMap(removals -> removals.names().stream())
                .distinct()
                .toList();
    }

    /** Whether the task may do more than the plan shows, once this has happened. */
    public boolean growsAfter(Cause cause) {
        return permits.stream()
                .anyMatch(permit -> permit.cause() == cause && permit.scope() instanceof PermitScope.AnySubject);
    }

    private record ExactAct(ActSignature signature, String place, boolean disrupts) {
        ExactAct(Act act) {
            this(ActSignature.of(act), act.place(), act.disrupts());
        }
    }
}
