package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.PointOfNoReturn;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.PlannedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Predicts the entries of a play in which nothing fails, to mark each host's first {@link PointOfNoReturn} in its plan. */
final class PredictedLedger {
    private static final String NOTE =
            "point of no return: once this has finished, the changes before it are not rolled back";

    private PredictedLedger() {}

    /**
     * @param steps those of the play, in the order of its tasks
     * @param earlier a member that it has left down is verified when this play starts it
     */
    static PlayPlan mark(PlayPlan plan, List<PlannedStep> steps, Ledger earlier) {
        Set<String> guarded = Stream.concat(
                        plan.clusters().stream().flatMap(cluster -> cluster.hosts().stream()),
                        earlier.entries().stream()
                                .filter(Entry::leavesMemberDown)
                                .map(entry -> entry.place().host()))
                .collect(Collectors.toSet());
        Map<String, List<Entry>> ledger = new HashMap<>();
        Map<Place, PlannedOutcome> marked = new HashMap<>();
        Set<String> passed = new HashSet<>();
        for (PlannedStep step : steps) {
            PlannedOutcome outcome = plan.outcomeAt(step.place());
            if (step.evaluation().play().runsOnlyOnFailure(step.task())
                    || step.task().hook().isPresent()
                    || passed.contains(step.host())) {
                continue;
            }
            List<Entry> entries = ledger.computeIfAbsent(step.host(), _ -> new ArrayList<>());
            Optional<Entry> change = predict(step, outcome).map(entry -> PointOfNoReturn.started(entry, entries));
            if (change.filter(PointOfNoReturn::isPassedBy).isPresent() && outcome instanceof PlannedOutcome.Acts acts) {
                List<Act> noted = new ArrayList<>(acts.acts());
                noted.add(noted.removeLast().withNote(NOTE));
                marked.put(step.place(), new PlannedOutcome.Acts(noted, acts.cannotUndo(), acts.unknown()));
                passed.add(step.host());
            }
            if (seesServices(step, outcome, change)) {
                entries.replaceAll(PointOfNoReturn::served);
            }
            change.filter(Entry::loadsService)
                    .map(entry -> guarded.contains(step.host()) ? PointOfNoReturn.served(entry) : entry)
                    .ifPresent(entries::add);
        }
        return plan.withOutcomes(marked);
    }

    /** A task that is known later and never reports a change is taken for a command. */
    private static boolean seesServices(PlannedStep step, PlannedOutcome outcome, Optional<Entry> change) {
        boolean unchanged = step.neverReportsChange();
        List<Act> acts = outcome instanceof PlannedOutcome.Acts planned ? planned.acts() : List.of();
        return (unchanged || change.isEmpty())
                && PointOfNoReturn.seesServices(
                        step.isProbe() || (unchanged && outcome instanceof PlannedOutcome.Later),
                        acts,
                        change.stream().toList());
    }

    private static Optional<Entry> predict(PlannedStep step, PlannedOutcome outcome) {
        if (!outcome.changes() || !(outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var _))) {
            return Optional.empty();
        }
        Undo undo = cannotUndo.<Undo>map(Undo.Impossible::new).orElseGet(Undo.Nothing::new);
        return Optional.of(new Entry(
                0,
                step.place(),
                new Invocation(Optional.empty(), Optional.empty(), step.on(), step.on(), RunAs.LOGIN, Set.of()),
                Entry.UNKNOWN_BATCH,
                new Entry.Intent(acts, undo, outcome.isUnpredictable(), Optional.empty()),
                new Entry.Progress(
                        acts.size(),
                        Entry.State.DONE,
                        Optional.empty(),
                        List.of(),
                        step.neverReportsChange() ? Set.of(Entry.Mark.REPORTED_UNCHANGED) : Set.of())));
    }
}
