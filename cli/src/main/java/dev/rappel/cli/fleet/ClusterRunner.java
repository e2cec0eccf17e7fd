package dev.rappel.cli.fleet;

import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.session.RunFiles;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Runs the plans of clusters, without prompts and without printing their logs. Thread-safe. */
final class ClusterRunner {
    private final Duration reconnect;
    private final boolean rollsBack;
    private final CommandMetrics metrics;
    private final SignalHandling signals;
    private final Set<PlanRunner> running = ConcurrentHashMap.newKeySet();

    /** Serializes the runs that change nothing but lock a shared host. Those that change something are scheduled. */
    private final ReentrantLock sharedHosts = new ReentrantLock();

    ClusterRunner(Duration reconnect, boolean rollsBack, CommandMetrics metrics, SignalHandling signals) {
        this.signals = signals;
        this.metrics = metrics;
        this.rollsBack = rollsBack;
        this.reconnect = reconnect;
    }

    /** Takes note of a plan, whether or not it will be run. */
    void planned(PlanCreation.Result.Created made) {
        made.reportTo(metrics);
    }

    /** @param directory an empty directory for the journal; its name is the name of the run */
    Event.RunEnded run(PlanCreation.Result.Created made, Path directory, EventListener listener) throws Failure {
        try (RunFiles files = RunFiles.in(directory, made.session().secrets())) {
            return run(made, files, true, listener);
        }
    }

    private Event.RunEnded run(
            PlanCreation.Result.Created made, RunFiles files, boolean approved, EventListener listener) {
        PlaybookSession session = made.session();
        PlanRunner runner = session.engine()
                .runner(
                        files.journal(),
                        metrics.recording(made.plan(), listener),
                        RunExecution.settings(session, files.name(), Prompter.NON_INTERACTIVE, reconnect, rollsBack)
                                .withApproval(approved));
        running.add(runner);
        try {
            return runner.run(made.plan(), session.loaded().playbooks(), signals::cause);
        } finally {
            running.remove(runner);
        }
    }

    /** What a run of checks has printed, and why it has failed. */
    record Checks(List<ObservedResult> results, Optional<Failure> failure) {}

    /** Runs a plan that changes no host, such as a check or a backup, and keeps no journal. */
    Checks runChecks(PlanCreation.Result.Created made, boolean usesSharedHosts, boolean approved)
            throws InterruptedException {
        List<Event> events = Collections.synchronizedList(new ArrayList<>());
        Event.RunEnded ended = runWithoutJournal(made, usesSharedHosts, approved, events::add);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new Checks(printedResults(events), ended.failure());
    }

    private static List<ObservedResult> printedResults(List<Event> events) {
        Map<Place, Value.MapValue> known = new HashMap<>();
        for (Event event : events) {
            if (event instanceof Event.ResultKnown result) {
                known.put(result.place(), result.result());
            }
        }
        List<ObservedResult> results = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.Message(var _, var at, var text, int verbosity) && verbosity == 0) {
                Value.MapValue result = known.getOrDefault(at, ModuleCall.nothing());
                results.add(new ObservedResult(at.play(), at.task(), at.iteration(), at.host(), text, result));
            } else if (event instanceof Event.ActEnded ended
                    && ended.act().kind().changes()) {
                Place at = ended.place();
                String text = ended.outcome().orElseGet(ended.act()::line);
                results.add(new ObservedResult(
                        at.play(),
                        at.task(),
                        at.iteration(),
                        at.host(),
                        text,
                        known.getOrDefault(at, ModuleCall.nothing())));
            }
        }
        return results;
    }

    private Event.RunEnded runWithoutJournal(
            PlanCreation.Result.Created made, boolean usesSharedHosts, boolean approved, EventListener listener)
            throws InterruptedException {
        ReentrantLock turn = usesSharedHosts && made.scope() == WriteScope.HOSTS ? sharedHosts : new ReentrantLock();
        turn.lockInterruptibly();
        try {
            return run(made, RunFiles.none(made.plan()), approved, listener);
        } finally {
            turn.unlock();
        }
    }

    /** Returns a line for each change that has been started and neither finished nor rolled back. */
    List<String> unfinishedChanges() {
        return running.stream()
                .flatMap(runner -> runner.unfinishedChanges().stream())
                .toList();
    }
}
