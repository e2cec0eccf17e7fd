package dev.rappel.engine.run.approval;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds which {@link Cause}s have occurred on the machine of a call.
 *
 * <p>Another inventory name of the machine runs the same tasks on the same files, so its changes must not hide an edit:
 * they explain a file only if it is still as they left it.
 *
 * @param task the index of the call's task
 * @param changes the run's changes on the machine, oldest first
 * @param failure the latest failed task of the call's host
 */
record EvidenceCollector(
        PlayPlan play,
        int task,
        CallResolution.Ready<?, ?> ready,
        List<Entry> changes,
        Optional<FailedTask> failure,
        KnownSecrets secrets) {

    /**
     * A failure, after which a host's tasks find a state that no plan has predicted.
     *
     * @param unapproved whether the task failed because its change was not in the plan
     */
    record FailedTask(Place place, boolean unapproved) {}

    /**
     * @param rewrittenFiles those that a handover has rewritten on the host
     * @param unobserved selects the tasks whose side effects no observation has accounted for
     */
    Evidence collect(List<Act> needed, Set<String> rewrittenFiles, Predicate<Place> unobserved) {
        Set<Cause> causes = EnumSet.of(Cause.RUN);
        failure.filter(failed -> unobserved.test(failed.place())).ifPresent(failed -> {
            causes.add(Cause.SIDE_EFFECT);
            // An edit that has stopped one task must not be overwritten by the next.
            if (!failed.unapproved()) {
                addCommand(failed.place(), causes);
            }
        });
        boolean rewritten = false;
        for (Entry change : changes.reversed()) {
            if (isInPlay(change.place()) && wasKnownLater(change.place())) {
                causes.add(Cause.KNOWN_LATER);
            }
            if (isInPlay(change.place())
                    && play.tasks().get(change.place().task()).onFailure()
                    && unobserved.test(change.place())) {
                addCommand(change.place(), causes);
            }
            if (change.hasSideEffects() && unobserved.test(change.place()) && !(rewritten && isAlias(change))) {
                causes.add(Cause.SIDE_EFFECT);
                if (change.ranProgram()) {
                    addCommand(change.place(), causes);
                }
            }
            rewritten |= needed.stream().anyMatch(act -> touches(change, act));
        }
        Map<String, Set<Cause>> subjectCauses = new HashMap<>();
        needed.forEach(act -> subjectCauses.put(act.subject(), causesFor(act, rewrittenFiles)));
        return new Evidence(causes, subjectCauses, ready.removals());
    }

    private void addCommand(Place place, Set<Cause> causes) {
        causes.addAll(Set.of(Cause.SIDE_EFFECT, Cause.COMMAND));
        if (isInPlay(place)) {
            causes.add(Cause.COMMAND_IN_PLAY);
        }
    }

    private Set<Cause> causesFor(Act act, Set<String> rewrittenFiles) {
        List<Entry> sameSubject = changes.stream()
                .filter(change -> isInPlay(change.place()) && touches(change, act))
                .toList();
        Set<Cause> causes =
                rewrittenFiles.contains(act.subject()) ? EnumSet.of(Cause.HANDOVER) : EnumSet.noneOf(Cause.class);
        for (Entry change : sameSubject) {
            if (!isAlias(change)) {
                causes.add(Cause.OWN_CHANGE);
            } else if (isAsLeft(act, sameSubject.getLast())) {
                causes.add(Cause.OWN_CHANGE);
                if (change.place().task() >= task) {
                    causes.add(Cause.ALIAS_CHANGE);
                }
            }
        }
        return causes;
    }

    /** Whether the act finds the content that the change has written, as far as both show content. */
    private boolean isAsLeft(Act act, Entry change) {
        Optional<Value> found = act.difference().map(Act.Difference::before).filter(Value.Text.class::isInstance);
        Optional<Value> left = change.acts().stream()
                .filter(earlier -> earlier.subject().equals(act.subject()))
                .flatMap(earlier -> earlier.difference().stream())
                .map(Act.Difference::after)
                .filter(Value.Text.class::isInstance)
                .reduce((_, later) -> later);
        return found.isEmpty()
                || left.isEmpty()
                || found.get().equals(StoredValues.restoreContent(left.get(), found.get(), secrets));
    }

    private static boolean touches(Entry change, Act act) {
        return change.acts().stream().anyMatch(earlier -> earlier.subject().equals(act.subject()));
    }

    private boolean wasKnownLater(Place place) {
        List<PlannedOutcome> outcomes = play.tasks().get(place.task()).iterations(place.host());
        // If a loop's list was unknown, its iterations share one outcome.
        int index = outcomes.size() == 1 ? 0 : place.iteration();
        return index < outcomes.size() && outcomes.get(index) instanceof PlannedOutcome.Later;
    }

    private boolean isInPlay(Place place) {
        return place.play() == play.number();
    }

    private boolean isAlias(Entry change) {
        return !change.on().equals(ready.on());
    }
}
