package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.EventLog;
import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the events of a run, and answers from its ledger what it has done. Thread-safe. */
public final class RunLog {
    private final EventLog events;
    private final RunSettings settings;
    private final Plan plan;
    private final WriteScope scope;
    private final HostAliases machines;
    private final BackgroundTasks background;
    private final RunNotices notices;
    private final RunSafeguards safeguards;

    /** What a module has reported as its outcome, until the event that ends the act or task. */
    private final Map<Place, String> outcomeTexts = new ConcurrentHashMap<>();

    private volatile Optional<Failure> unwritten = Optional.empty();

    public RunLog(
            EventLog events,
            RunSettings settings,
            Plan plan,
            WriteScope scope,
            HostAliases machines,
            BackgroundTasks background) {
        this.events = events;
        this.settings = settings;
        this.plan = plan;
        this.scope = scope;
        this.machines = machines;
        this.background = background;
        this.notices = new RunNotices(this, plan);
        this.safeguards = new RunSafeguards(this, plan);
        if (!plan.resumed().isUndo()) {
            background.resume(plan.resumed().totals());
        }
    }

    public KnownSecrets secrets() {
        return settings.secrets();
    }

    public RunSafeguards safeguards() {
        return safeguards;
    }

    public RunNotices notices() {
        return notices;
    }

    public WriteScope scope() {
        return scope;
    }

    public Instant now() {
        return settings.time().now();
    }

    /** Returns the record of what this run and the runs before it have done. */
    public LedgerFold ledger() {
        return events.ledger();
    }

    /** Returns the name under which the ledger knows a host's machine. */
    public String machineOf(String host) {
        return machines.of(host);
    }

    public boolean hasSeveralNames(String host) {
        return machines.hasSeveralNames(host);
    }

    /** Returns the changes in effect on a host's machine, oldest first. */
    public List<Entry> changesOn(String host) {
        return ledger().onMachine(machines.of(host));
    }

    /** Returns those of them that the plan has not observed. */
    public List<Entry> changesSincePlan(String host) {
        return changesOn(host).stream().filter(ledger()::isSincePlan).toList();
    }

    public void emit(Event event) {
        if (event instanceof Event.TaskStarted started) {
            background.enter(started.place(), plan.plays().get(started.place().play()));
        } else if (event instanceof Event.BatchEnded ended) {
            background.lines().forEach((name, line) -> progress(new Place(ended.play(), 0, 0, "", name), line));
        }
        events.emit(event);
    }

    /** See {@link dev.rappel.engine.module.BackgroundTask#beforeInterruption}. */
    public void beforeInterruption(String host) {
        background.beforeInterruption(host);
    }

    /** Emits an event and returns once it is on disk. A run that changes no host goes on if that fails. */
    public void emitDurably(Event event) throws Failure {
        if (event instanceof Event.ActEnded end) {
            TestHaltPoint.before(end);
        }
        if (scope == WriteScope.HOSTS) {
            events.emitDurably(event);
        } else {
            tryEmitDurably(event);
        }
    }

    /** Like {@link #emitDurably}, for a rollback, which a full disk must not prevent. */
    public void tryEmitDurably(Event event) {
        events.tryEmitDurably(event).ifPresent(failure -> unwritten = Optional.of(failure));
    }

    /** Returns why {@link #tryEmitDurably} has failed. */
    public Optional<Failure> unwritten() {
        return unwritten;
    }

    /** Whether the listener shows the output of running commands. */
    public boolean showsOutput() {
        return events.showsOutput();
    }

    public void output(Place place, boolean stderr, String line) {
        events.emitOutput(now(), place, stderr, secrets().mask(line));
    }

    public void progress(Place place, String text) {
        emit(new Event.Progress(now(), place, secrets().mask(text)));
    }

    public void report(Place place, String text) {
        emit(new Event.Message(now(), place, secrets().mask(text), 0));
    }

    /** Reports that a change stays in place although the other changes on its host are rolled back. */
    public void reportKept(Entry change, String why) {
        report(change.place(), why + " and is kept: " + change.line());
    }

    public void markFailed(Entry change) {
        emit(new Event.ChangeFailed(now(), change.id(), false));
    }

    public void setOutcomeText(Place place, String outcome) {
        outcomeTexts.put(place, secrets().mask(outcome));
    }

    /** Returns and removes the text that a module has reported as its outcome. */
    public Optional<String> consumeOutcomeText(Place place) {
        return Optional.ofNullable(outcomeTexts.remove(place));
    }

    /** Drops what was reported so far, for example by a failed attempt or by a guard's task. */
    public void clearOutcomeText(Place place) {
        outcomeTexts.remove(place);
    }
}
