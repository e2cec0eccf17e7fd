package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.Journal;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.ObservedResult;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.Prompter;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SecretsFile;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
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
    private final Set<PlanRunner> running = ConcurrentHashMap.newKeySet();

    /** Serializes the runs that change nothing but lock a shared host. Those that change something are scheduled. */
    private final ReentrantLock sharedHosts = new ReentrantLock();

    ClusterRunner(Duration reconnect, boolean rollsBack) {
        this.rollsBack = rollsBack;
        this.reconnect = reconnect;
    }

    /** @param directory an empty directory for the journal; its name is the name of the run */
    Event.RunEnded run(PlanCreation.Result.Created made, Path directory, EventListener listener) throws Failure {
        PlaybookSession session = made.session();
        try (Journal journal = Journal.create(directory.resolve("journal.jsonl"), session.secrets())) {
            PlanRunner runner = session.engine()
                    .runner(
                            journal,
                            listener,
                            RunExecution.settings(
                                    session,
                                    String.valueOf(directory.getFileName()),
                                    Prompter.NON_INTERACTIVE,
                                    reconnect,
                                    rollsBack));
            running.add(runner);
            try {
                return runner.run(made.plan(), session.loaded().playbooks());
            } finally {
                running.remove(runner);
            }
        }
    }

    /** What a run of checks has printed, and why it has failed. */
    record Checks(List<ObservedResult> results, Optional<Failure> failure) {}

    /** Runs a plan that changes nothing, such as one of checks, and keeps no journal. */
    Checks runChecks(PlanCreation.Result.Created made, boolean usesSharedHosts) throws Failure, InterruptedException {
        List<Event> events = Collections.synchronizedList(new ArrayList<>());
        Event.RunEnded ended = runWithoutJournal(made, usesSharedHosts, events::add);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new Checks(printedResults(events), ended.failure());
    }

    private static List<ObservedResult> printedResults(List<Event> events) {
        Map<Event.TaskPlace, Value.MapValue> known = new HashMap<>();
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
            }
        }
        return results;
    }

    private Event.RunEnded runWithoutJournal(
            PlanCreation.Result.Created made, boolean usesSharedHosts, EventListener listener)
            throws Failure, InterruptedException {
        ReentrantLock turn = usesSharedHosts ? sharedHosts : new ReentrantLock();
        turn.lockInterruptibly();
        try {
            Path directory = Files.createTempDirectory("rappel-checks-");
            try {
                return run(made, directory, listener);
            } finally {
                Files.deleteIfExists(directory.resolve("journal.jsonl"));
                SecretsFile.delete(directory.resolve("journal.jsonl"));
                Files.delete(directory);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot use a temporary directory")
                    .why(e.getClass().getSimpleName() + " " + e.getMessage())
                    .cause(e);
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
