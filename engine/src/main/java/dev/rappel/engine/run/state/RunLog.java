package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventLog;
import dev.rappel.engine.event.LedgerFold;
import dev.rappel.engine.event.RunState;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes the events of a run, and answers from them what the run has done. Thread-safe. */
public final class RunLog {
    private final EventLog events;
    private final TimeSource time;
    private final KnownSecrets secrets;
    private final HostAliases machines;
    private final ReportedOutcomes outcomes = new ReportedOutcomes();
    private volatile WriteScope scope = WriteScope.HOSTS;

    public RunLog(EventLog events, TimeSource time, KnownSecrets secrets, HostAliases machines) {
        this.events = events;
        this.time = time;
        this.secrets = secrets;
        this.machines = machines;
    }

    public EventLog events() {
        return events;
    }

    public KnownSecrets secrets() {
        return secrets;
    }

    public ReportedOutcomes outcomes() {
        return outcomes;
    }

    public WriteScope scope() {
        return scope;
    }

    public void restrictTo(WriteScope planned) {
        scope = planned;
    }

    public Instant now() {
        return time.now();
    }

    /** Returns the current state of the run. */
    public RunState state() {
        return events.state();
    }

    /** Returns the record of what this run and the runs before it have done. */
    public LedgerFold ledger() {
        return events.ledger();
    }

    /** Returns the changes in effect on a host's machine, oldest first. */
    public List<Entry> changesOn(String host) {
        return ledger().onMachine(machines.of(host));
    }

    /** Returns this run's changes in effect on a host's machine, oldest first. The plan has observed those of earlier runs. */
    public List<Entry> ownChangesOn(String host) {
        return changesOn(host).stream().filter(ledger()::isOwn).toList();
    }

    public void progress(Place place, String text) {
        emit(new Event.Progress(now(), place, text));
    }

    public void markFailed(Entry change) {
        emit(new Event.ChangeFailed(now(), change.id(), false));
    }

    public void emit(Event event) {
        events.emit(event);
    }

    /** Emits an event and returns once it is on disk. A run that changes no host goes on if that fails. */
    public void emitDurably(Event event) throws Failure {
        if (scope == WriteScope.HOSTS) {
            events.emitDurably(event);
        } else {
            Optional<Failure> _ = events.tryEmitDurably(event);
        }
    }

    /** Reports that a change stays in place although the other changes on its host are rolled back. */
    public void reportKept(Entry change, String why) {
        report(change, why + " and is kept: " + change.line());
    }

    public void report(Entry change, String text) {
        emit(new Event.Message(now(), change.place(), secrets.mask(text), 0));
    }
}
