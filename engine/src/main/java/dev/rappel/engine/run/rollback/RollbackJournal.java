package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.run.guard.RecordedChange;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** Journals a rollback on a best-effort basis, because a full disk must not prevent it. */
public final class RollbackJournal {
    private final RunLog log;
    private Optional<Failure> failure = Optional.empty();

    public RollbackJournal(RunLog log) {
        this.log = log;
    }

    public void write(Event event) {
        Optional<Failure> failed = log.events().tryEmitDurably(event);
        failure = failure.or(() -> failed);
    }

    void reached(List<RecordedChange> changes, Entry.Reversal phase) {
        write(new Event.UndoProgressed(
                log.now(), changes.stream().map(change -> change.entry().id()).toList(), phase));
    }

    /** Tells the operator if anything could not be written. */
    void reportFailure(Entry last) {
        failure.ifPresent(
                why -> log.report(last, "this rollback could not be recorded in the journal: " + why.getMessage()));
    }
}
