package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.Mark;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.secret.KnownSecrets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Upgrades the ledger of a journal in format 1 or 2, so that no rule has to know them. They do not identify calls or
 * entries, so what newer events state is inferred here, right after the fold has applied each event.
 */
final class OldJournals {
    private final LedgerFold fold;
    private final Set<Place> failedResults = new HashSet<>();

    OldJournals(LedgerFold fold) {
        this.fold = fold;
    }

    void amend(Event event) {
        switch (event) {
            case Event.ResultKnown known -> {
                failedResults.remove(known.place());
                if (RegisteredResultBuilder.isTrue(known.result(), ResultJudge.FAILED)) {
                    failedResults.add(known.place());
                }
                // Format 1 has no receipts; a module's result contains what its acts returned.
                amendCurrent(
                        known.place(),
                        entry -> entry.progress().done().isEmpty() ? entry.withDone(known.result()) : entry);
            }
            // Only this shows that a command which ran to its end must run again.
            case Event.TaskFailed failed
            when failedResults.contains(failed.place()) ->
                amendCurrent(failed.place(), entry -> entry.with(State.FAILED).with(Mark.OUTDATED));
            case Event.UndoStepStarted step
            when step.entry().isEmpty() -> amendHost(step.place().host(), entry -> reverting(entry, step.place()));
            case Event.UndoEnded ended
            when ended.stuck().isEmpty() ->
                amendHost(ended.host(), entry -> entry.state() == State.REVERTING ? entry.with(State.VERIFIED) : entry);
            default -> {}
        }
    }

    private static Entry reverting(Entry entry, Place step) {
        if (entry.place().play() != step.play() || entry.place().isBefore(step)) {
            return entry;
        }
        return (step.isBefore(entry.place()) || entry.isReverting() ? entry : entry.with(State.REVERTING))
                .with(Mark.OUTDATED);
    }

    private void amendCurrent(Place place, UnaryOperator<Entry> change) {
        fold.current(place).filter(OldJournals::isOld).map(change).ifPresent(fold::replace);
    }

    private void amendHost(String host, UnaryOperator<Entry> change) {
        fold.entries(host).stream().filter(OldJournals::isOld).map(change).forEach(fold::replace);
    }

    private static boolean isOld(Entry entry) {
        return entry.invocation().item().isEmpty();
    }

    /** For a call that a newer journal has carried over from such a journal. */
    static Invocation upgrade(Invocation stored) {
        return stored.item().isPresent() ? stored : Invocation.legacy(stored.arguments(), stored.on(), stored.user());
    }

    /** Restores the host names that were masked because a secret occurred in them. The plan has them unmasked. */
    static Ledger restoreHostNames(Ledger ledger, Plan plan, KnownSecrets secrets) {
        Map<String, List<String>> byMask = plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .map(TaskPlan.HostPlan::host)
                .distinct()
                .collect(Collectors.groupingBy(secrets.withoutPublicNames()::mask));
        UnaryOperator<String> restore =
                stored -> byMask.getOrDefault(stored, List.of()).size() == 1
                        ? byMask.getOrDefault(stored, List.of()).getFirst()
                        : stored;
        List<Entry> entries = ledger.entries().stream()
                .map(entry -> {
                    Place at = entry.place();
                    Invocation call = entry.invocation();
                    return entry.at(new Place(
                                    at.play(), at.task(), at.iteration(), restore.apply(at.host()), at.title()))
                            .with(Invocation.legacy(call.arguments(), restore.apply(call.on()), call.user()));
                })
                .toList();
        return new Ledger(
                ledger.origin(),
                ledger.outline(),
                entries,
                ledger.outcomes(),
                ledger.phases(),
                ledger.batches(),
                ledger.failures());
    }
}
