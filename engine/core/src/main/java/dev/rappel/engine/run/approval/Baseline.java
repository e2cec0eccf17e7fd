package dev.rappel.engine.run.approval;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.plan.resolve.CallResolution;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host's remaining tasks needed when it began to wait for others, after changes with side effects. Those
 * changes explain only what was observed here; any later difference has another cause.
 *
 * @param earlier the tasks that had changed the host or failed by then
 */
record Baseline(Set<Place> earlier, List<TaskLookahead.Observed> calls) {
    Baseline {
        earlier = Set.copyOf(earlier);
        calls = List.copyOf(calls);
    }

    Optional<TaskLookahead.Observed> find(Place place) {
        return calls.stream()
                .filter(call -> call.place().isSameIteration(place))
                .findFirst();
    }

    /** Whether this iteration was observed with the arguments that it has now. */
    boolean hasObserved(Place place, CallResolution.Ready<?, ?> ready) {
        return find(place)
                .filter(call -> call.ready().call().args().equals(ready.call().args()))
                .isPresent();
    }

    /** Whether a task changed the host or failed after this baseline. */
    boolean precedes(Place place) {
        return !earlier.contains(place);
    }

    /**
     * Returns what the earlier changes still explain: the observed acts, and the consequences of any act since then
     * that the observation could not foresee.
     */
    Allowance explained(List<Entry> changes) {
        List<Permit> permits = new ArrayList<>();
        acts().map(Baseline::scopeOf).forEach(scope -> permits.add(new Permit(scope, Cause.RUN)));
        Set<String> unforeseen = changes.stream()
                .filter(change -> precedes(change.place()))
                .flatMap(change -> change.acts().stream())
                .filter(act -> !contains(act))
                .map(Act::place)
                .collect(Collectors.toSet());
        if (!unforeseen.isEmpty()) {
            Set<Operation> others = EnumSet.complementOf(EnumSet.of(Operation.OVERWRITE));
            permits.add(new Permit(new PermitScope.AnySubject(others, Set.of()), Cause.RUN));
            permits.add(new Permit(new PermitScope.Subjects(Set.of(Operation.OVERWRITE), unforeseen), Cause.RUN));
        }
        return new Allowance(permits);
    }

    /** Only an overwrite must have the observed content. */
    private static PermitScope scopeOf(Act observed) {
        Operation operation = Operation.of(observed);
        return operation == Operation.OVERWRITE
                ? new PermitScope.Acts(List.of(observed))
                : new PermitScope.Subjects(Set.of(operation), Set.of(observed.subject()));
    }

    private boolean contains(Act act) {
        return acts().anyMatch(observed -> scopeOf(observed).covers(act, Evidence.UNCHANGED));
    }

    private Stream<Act> acts() {
        return calls.stream().flatMap(call -> call.acts().stream());
    }
}
