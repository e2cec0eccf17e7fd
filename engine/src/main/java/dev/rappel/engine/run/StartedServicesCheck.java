package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.ChangeHandles;
import dev.rappel.engine.run.guard.StartedProcess;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.HostResult;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the services started by tasks are still running. A service may crash seconds after
 * its start, and continuing would take down the next host in the same way.
 */
record StartedServicesCheck(RunLog log, RunControl control, ChangeHandles handles) {

    /**
     * Updates the expected processes at the end of a batch, so that a service that a later task restarted or stopped
     * is not reported as crashed.
     */
    void settle(List<String> hosts) throws InterruptedException {
        // Include the hosts that tasks were delegated to.
        List<String> workedOn = Stream.concat(
                        hosts.stream(),
                        hosts.stream()
                                .flatMap(host -> log.ledger().open(host).stream())
                                .map(Entry::on))
                .distinct()
                .toList();
        List<Boolean> _ = control.parallel().each(workedOn, host -> {
            try {
                settle(host);
                return true;
            } catch (InterruptedException stopped) {
                return false;
            }
        });
    }

    private List<Entry> changesOn(String host) {
        return log.changesOn(host);
    }

    private void settle(String host) throws InterruptedException {
        List<Entry> done = changesOn(host);
        for (int i = 0; i < done.size(); i++) {
            Entry change = done.get(i);
            List<Entry> later = done.subList(i + 1, done.size());
            Optional<StartedProcess> process = handles.process(change);
            if (process.isEmpty()) {
                continue;
            }
            if (later.stream().anyMatch(l -> touchesSameResource(change, l))) {
                handles.expect(change, Optional.empty());
            } else if (later.stream().anyMatch(Entry::changesAnything)) {
                boolean ranCommand = later.stream().anyMatch(StartedServicesCheck::isCommand);
                handles.expect(change, now(process.get(), ranCommand));
            }
        }
    }

    private static boolean touchesSameResource(Entry change, Entry later) {
        List<String> places = change.acts().stream().map(Act::place).toList();
        return later.acts().stream().map(Act::place).anyMatch(places::contains);
    }

    private static boolean isCommand(Entry later) {
        return later.changesAnything() && later.undo() instanceof Undo.Impossible;
    }

    private static Optional<StartedProcess> now(StartedProcess before, boolean mayBeStopped)
            throws InterruptedException {
        try {
            Optional<StartedProcess> now =
                    before.query().now().name().map(name -> new StartedProcess(name, before.query()));
            return mayBeStopped ? now : now.or(() -> Optional.of(before));
        } catch (Failure failure) {
            return mayBeStopped ? Optional.empty() : Optional.of(before);
        }
    }

    /** Returns the first failure of each host on which a process started by a task has exited. */
    List<HostFailure> findCrashed(List<String> hosts) throws InterruptedException {
        List<HostFailure> failures = new ArrayList<>();
        for (HostResult result : control.parallel().each(hosts, this::checkHost)) {
            switch (result) {
                case HostResult.Succeeded _, HostResult.Deferred _, HostResult.Rescuable _ -> {}
                case HostResult.Stopped _ -> throw new InterruptedException();
                case HostResult.Failed(String host, Failure failure) ->
                    failures.add(new HostFailure(host, failure, Optional.empty(), false));
            }
        }
        return failures;
    }

    private HostResult checkHost(String host) {
        try {
            for (Entry change : changesOn(host)) {
                if (!change.on().equals(host)) {
                    // Checked under that alias.
                    continue;
                }
                Optional<Failure> ended = control.stop().interruptibly(() -> findCrashed(change));
                if (ended.isPresent()) {
                    Failure masked = log.secrets().mask(ended.get());
                    log.emit(new Event.TaskFailed(log.now(), change.place(), masked));
                    return new HostResult.Failed(change.place().host(), masked);
                }
            }
            return new HostResult.Succeeded();
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        }
    }

    private Optional<Failure> findCrashed(Entry change) throws InterruptedException {
        Optional<StartedProcess> expected = handles.process(change);
        if (expected.isEmpty()) {
            return Optional.empty();
        }
        StartedProcess original = expected.get();
        try {
            StartedProcess.Running now = original.query().now();
            if (now.name().equals(Optional.of(original.name()))) {
                return Optional.empty();
            }
            // Report it only once; the rollback may start another process.
            handles.expect(change, Optional.empty());
            Failure ended = Failure.of(
                    Failure.Kind.FAILED,
                    change.place().title() + ": " + original.name() + " has stopped since it was started");
            String found = now.name().map(name -> name + " is running instead").orElse("no process is running now");
            return Optional.of(now.why()
                    .map(w -> ended.why(found + "; " + w.why()).help(w.help()))
                    .orElseGet(() -> ended.why(found)));
        } catch (Failure failure) {
            // Unreachable hosts are reported elsewhere.
            return Optional.empty();
        }
    }
}
