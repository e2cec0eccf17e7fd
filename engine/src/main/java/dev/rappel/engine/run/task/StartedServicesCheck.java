package dev.rappel.engine.run.task;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Checks that the services started by tasks are still running. A service may crash seconds after its start, and
 * continuing would take down the next host in the same way.
 *
 * <p>It compares two observations of this run, and so needs no journal. A process that a killed run has seen is not
 * expected: somebody may have restarted it since, which is no reason for a rollback. Thread-safe.
 */
public final class StartedServicesCheck {
    /** @param process such as {@code process 812}; empty if none is running */
    record Running(Optional<String> process, Optional<Change.Blocked<?>> problem) {}

    private record Watched(String process, RunControl.Wait<Running, Failure> query) {}

    private final RunLog log;
    private final RunControl control;

    /** By the ID of the change that started the process. */
    private final Map<Long, Watched> watched = new ConcurrentHashMap<>();

    public StartedServicesCheck(RunLog log, RunControl control) {
        this.log = log;
        this.control = control;
    }

    void watch(Entry change, Optional<String> process, RunControl.Wait<Running, Failure> query) {
        watched.compute(
                change.id(),
                (_, _) -> process.map(name -> new Watched(name, query)).orElse(null));
    }

    /** Ends a batch, so that a service that a later task has restarted or stopped is not reported as crashed. */
    public void settle(List<String> hosts) throws InterruptedException {
        Stream<String> delegates =
                hosts.stream().flatMap(host -> log.ledger().open(host).stream()).map(Entry::on);
        var _ = control.each(Stream.concat(hosts.stream(), delegates).distinct().toList(), host -> {
            List<Entry> done = log.changesOn(host);
            for (int i = 0; i < done.size(); i++) {
                settle(done.get(i), done.subList(i + 1, done.size()));
            }
            return host;
        });
    }

    private void settle(Entry change, List<Entry> later) throws InterruptedException {
        Watched before = watched.get(change.id());
        if (before == null) {
            return;
        }
        List<String> subjects = change.acts().stream().map(Act::place).toList();
        if (later.stream()
                .flatMap(other -> other.acts().stream())
                .map(Act::place)
                .anyMatch(subjects::contains)) {
            watched.remove(change.id());
        } else if (later.stream().anyMatch(Entry::hasSideEffects)) {
            Optional<String> now = query(before).flatMap(Running::process);
            // A command may have stopped it on purpose.
            if (now.isPresent() || later.stream().anyMatch(other -> other.hasSideEffects() && other.isIrreversible())) {
                watch(change, now, before.query());
            }
        }
    }

    /** Returns the first failure on each of these hosts, by the host whose task has started the process. */
    public SequencedMap<String, Failure> findCrashed(List<String> hosts) throws InterruptedException {
        SequencedMap<String, Failure> crashed = new LinkedHashMap<>();
        control.each(hosts, this::findCrashed).stream()
                .flatMap(Optional::stream)
                .forEach(failed -> crashed.putIfAbsent(failed.place().host(), failed.failure()));
        return crashed;
    }

    private Optional<Event.TaskFailed> findCrashed(String host) throws InterruptedException {
        for (Entry change : log.changesOn(host)) {
            Watched expected = change.on().equals(host) ? watched.get(change.id()) : null;
            Optional<Running> now = expected == null ? Optional.empty() : control.interruptibly(() -> query(expected));
            if (expected != null && now.isPresent() && !now.get().process().equals(Optional.of(expected.process()))) {
                watched.remove(change.id()); // The rollback may start another process.
                Event.TaskFailed failed = new Event.TaskFailed(
                        log.now(), change.place(), log.secrets().mask(crash(change, expected, now.get())));
                log.emit(failed);
                return Optional.of(failed);
            }
        }
        return Optional.empty();
    }

    private static Failure crash(Entry change, Watched expected, Running now) {
        Failure ended = Failure.of(
                Failure.Kind.FAILED,
                change.place().title() + ": " + expected.process() + " has stopped since it was started");
        String found = now.process().map(name -> name + " is running instead").orElse("no process is running now");
        return now.problem()
                .map(problem -> ended.why(found + "; " + problem.why()).help(problem.help()))
                .orElseGet(() -> ended.why(found));
    }

    private static Optional<Running> query(Watched process) throws InterruptedException {
        try {
            return Optional.of(process.query().end());
        } catch (Failure unreachable) {
            return Optional.empty(); // That is reported elsewhere.
        }
    }
}
