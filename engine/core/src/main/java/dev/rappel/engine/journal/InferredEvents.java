package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the events that name ledger entries to a journal of format 1 or 2, where they follow from the other events. */
final class InferredEvents {

    private final LedgerFold fold = new LedgerFold();
    private final List<Event> events = new ArrayList<>();
    private final Set<Place> failedResults = new HashSet<>();

    private InferredEvents() {}

    static List<Event> addedTo(List<Event> recorded) {
        InferredEvents inferred = new InferredEvents();
        recorded.forEach(inferred::next);
        return inferred.events;
    }

    private void next(Event event) {
        add(event);
        switch (event) {
            case Event.ResultKnown known -> {
                failedResults.remove(known.place());
                if (RegisteredResultBuilder.isTrue(known.result(), ResultJudge.FAILED)) {
                    failedResults.add(known.place());
                }
                if (fold.current(known.place())
                        .filter(entry -> entry.progress().done().isEmpty())
                        .isPresent()) {
                    addReceipt(known);
                }
            }
            // Only this shows that a command which ran to its end must run again.
            case Event.TaskFailed failed
            when failedResults.contains(failed.place()) ->
                fold.current(failed.place()).ifPresent(entry -> {
                    add(new Event.ChangeFailed(failed.at(), entry.id(), false));
                    add(new Event.ChangeOverwritten(failed.at(), entry.id()));
                });
            case Event.UndoStepStarted step -> revertUpTo(step);
            case Event.UndoEnded ended
            when ended.stuck().isEmpty() -> {
                List<Long> reverted = fold.entries(ended.host()).stream()
                        .filter(entry -> entry.state() == Entry.State.REVERTING)
                        .map(Entry::id)
                        .toList();
                add(new Event.UndoProgressed(ended.at(), reverted, Entry.State.VERIFIED));
            }
            default -> {}
        }
    }

    private void add(Event event) {
        fold.apply(event);
        events.add(event);
    }

    /** Format 1 has no receipts; a module's result contains what its acts returned. */
    private void addReceipt(Event.ResultKnown known) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i) instanceof Event.ActEnded act
                    && !act.remedy()
                    && act.place().equals(known.place())) {
                Optional<Event.Receipt> receipt = Optional.of(new Event.Receipt(Optional.empty(), known.result()));
                events.set(
                        i,
                        new Event.ActEnded(
                                act.at(),
                                act.place(),
                                act.number(),
                                act.act(),
                                false,
                                act.took(),
                                receipt,
                                act.outcome()));
                fold.apply(events.get(i));
                return;
            }
        }
    }

    /** A rollback goes backwards, so it has passed the later tasks of the play. */
    private void revertUpTo(Event.UndoStepStarted step) {
        Place at = step.place();
        for (Entry entry : fold.entries(at.host())) {
            if (entry.place().play() != at.play() || entry.place().isBefore(at)) {
                continue;
            }
            if (!at.isBefore(entry.place()) && !entry.isReverting()) {
                add(new Event.UndoProgressed(step.at(), List.of(entry.id()), Entry.State.REVERTING));
            }
            add(new Event.ChangeOverwritten(step.at(), entry.id()));
        }
    }
}
