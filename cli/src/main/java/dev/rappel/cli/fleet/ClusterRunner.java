package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.Journal;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.Prompter;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Runs the plans of clusters, without prompts and without printing their logs. Thread-safe. */
final class ClusterRunner {
    private final Duration reconnect;
    private final Set<PlanRunner> running = ConcurrentHashMap.newKeySet();

    /** Serializes the runs that change nothing but lock a shared host. Those that change something are scheduled. */
    private final ReentrantLock sharedHosts = new ReentrantLock();

    ClusterRunner(Duration reconnect) {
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
                                    reconnect));
            running.add(runner);
            try {
                return runner.run(made.plan(), session.loaded().playbooks());
            } finally {
                running.remove(runner);
            }
        }
    }

    /** Runs a plan that changes nothing, such as one of checks, and keeps no journal. */
    Event.RunEnded runChecks(PlanCreation.Result.Created made, boolean usesSharedHosts, EventListener listener)
            throws Failure, InterruptedException {
        ReentrantLock turn = usesSharedHosts ? sharedHosts : new ReentrantLock();
        turn.lockInterruptibly();
        try {
            Path directory = Files.createTempDirectory("rappel-checks-");
            try {
                return run(made, directory, listener);
            } finally {
                Files.deleteIfExists(directory.resolve("journal.jsonl"));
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
