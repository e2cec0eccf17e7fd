package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.ActSignature;
import dev.rappel.engine.plan.CallResolution;
import java.util.List;
import java.util.Optional;

/**
 * What a host's remaining tasks needed when it began to wait for its turn, after changes with unpredictable effects.
 * Those changes explain only what was observed here; any later difference has another cause.
 *
 * @param changes the changes that the run had made on the host by then
 */
record Baseline(List<StartedChange> changes, List<TaskLookahead.Observed> calls) {
    Baseline {
        changes = List.copyOf(changes);
        calls = List.copyOf(calls);
    }

    Optional<TaskLookahead.Observed> find(int task, int iteration) {
        return calls.stream()
                .filter(call -> call.task() == task && call.iteration() == iteration)
                .findFirst();
    }

    /** Whether this iteration was observed with the arguments that it has now. */
    boolean hasObserved(int task, int iteration, CallResolution.Ready<?, ?> ready) {
        return find(task, iteration)
                .filter(call -> call.ready().call().args().equals(ready.call().args()))
                .isPresent();
    }

    /** Whether the act was needed already. Only an overwrite must have the same content, too. */
    boolean contains(Act act) {
        return calls.stream()
                .flatMap(call -> call.acts().stream())
                .filter(needed -> ActSignature.sameTarget(needed, act))
                .anyMatch(needed ->
                        !PlannedActs.overwrites(act) || ActSignature.of(needed).equals(ActSignature.of(act)));
    }

    /** Returns those of the host's changes that started after this baseline. */
    List<StartedChange> since(List<StartedChange> done) {
        return done.stream().filter(change -> !changes.contains(change)).toList();
    }
}
