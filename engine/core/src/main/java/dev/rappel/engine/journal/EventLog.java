package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.text.Failure;
import java.time.Instant;
import java.util.Optional;

/**
 * Dispatches the events of a run in order: first to the journal, then to the ledger and the run state, then to the
 * listener. Thread-safe.
 */
public final class EventLog {
    private final Journal journal;
    private final EventQueue queue;
    private final LedgerFold ledger = new LedgerFold();
    private final RunState state = new RunState(ledger);

    public EventLog(Journal journal, EventListener listener) {
        this.journal = journal;
        this.queue = new EventQueue(listener);
    }

    /** The state of the hosts after all events so far. */
    public RunState state() {
        return state;
    }

    /** The ledger after all events so far. */
    public LedgerFold ledger() {
        return ledger;
    }

    public Journal journal() {
        return journal;
    }

    /** Emits an event without syncing it to disk. */
    public synchronized void emit(Event event) {
        journal.write(event);
        dispatch(event);
    }

    /**
     * Emits an event that must survive a power loss, because it is the only record of the action
     * that follows.
     *
     * @throws Failure of kind FAILED if it cannot be synced to disk; the event is then not
     *     dispatched
     */
    public synchronized void emitDurably(Event event) throws Failure {
        journal.write(event);
        journal.sync(event);
        dispatch(event);
    }

    /**
     * Like {@link #emitDurably}, but returns the failure instead of throwing, for work that must proceed
     * regardless.
     *
     * @return why the event could not be journaled; empty on success
     */
    public synchronized Optional<Failure> tryEmitDurably(Event event) {
        Optional<Failure> failure = Optional.empty();
        try {
            journal.write(event);
            journal.sync(event);
        } catch (Failure e) {
            failure = Optional.of(e);
        }
        dispatch(event);
        return failure;
    }

    /** Whether the listener shows the output of running commands. */
    public boolean showsOutput() {
        return queue.showsOutput();
    }

    /** Passes a masked line of a running command to the listener only. */
    public void emitOutput(Instant at, Place place, boolean stderr, String line) {
        queue.addOutput(at, place, stderr, line);
    }

    private void dispatch(Event event) {
        ledger.apply(event);
        state.apply(event);
        queue.add(event);
    }

    /**
     * Waits until the listener has processed all events so far, or has stalled for longer than its
     * timeout.
     */
    public void flush() {
        queue.flush();
    }
}
