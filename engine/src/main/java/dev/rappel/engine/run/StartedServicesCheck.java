package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the services started by tasks are still running. A service may crash seconds after
 * its start, and continuing would take down the next host in the same way.
 */
record StartedServicesCheck(RunContext context) {

    /**
     * Updates the expected processes at the end of a batch, so that a service that a later task restarted or stopped
     * is not reported as crashed.
     */
    void settle(List<String> hosts) throws InterruptedException {
        // Include the hosts that tasks were delegated to.
        List<String> workedOn = Stream.concat(
                        hosts.stream(),
                        hosts.stream()
                                .flatMap(host -> context.changes().begun(host).stream())
                                .map(StartedChange::on))
                .distinct()
                .toList();
        List<Boolean> _ = context.parallel().each(workedOn, host -> {
            try {
                settle(host);
                return true;
            } catch (InterruptedException stopped) {
                return false;
            }
        });
    }

    private void settle(String host) throws InterruptedException {
        List<StartedChange> done = context.changes().done(host);
        for (int i = 0; i < done.size(); i++) {
            StartedChange change = done.get(i);
            List<StartedChange> later = done.subList(i + 1, done.size());
            if (change.started().isEmpty()) {
                continue;
            }
            if (later.stream().anyMatch(l -> touchesSameResource(change, l))) {
                change.started(Optional.empty());
            } else if (later.stream().anyMatch(StartedChange::changesAnything)) {
                boolean ranCommand = later.stream().anyMatch(StartedServicesCheck::isCommand);
                change.started(now(change, change.started().get(), ranCommand));
            }
        }
    }

    private static boolean touchesSameResource(StartedChange change, StartedChange later) {
        List<String> places = change.acts().stream().map(Act::place).toList();
        return later.acts().stream().map(Act::place).anyMatch(places::contains);
    }

    private static boolean isCommand(StartedChange later) {
        return later.changesAnything() && later.undo() instanceof Undo.Impossible;
    }

    private static Optional<StartedChange.Started> now(
            StartedChange change, StartedChange.Started before, boolean mayBeStopped) throws InterruptedException {
        try {
            Optional<StartedChange.Started> now =
                    before.query().now().name().map(name -> new StartedChange.Started(name, before.query()));
            return mayBeStopped ? now : now.or(change::started);
        } catch (Failure failure) {
            return mayBeStopped ? Optional.empty() : Optional.of(before);
        }
    }

    /** Returns the first failure of each host on which a process started by a task has exited. */
    List<HostFailure> findCrashed(List<String> hosts) throws InterruptedException {
        List<HostFailure> failures = new ArrayList<>();
        for (HostResult result : context.parallel().each(hosts, this::checkHost)) {
            switch (result) {
                case HostResult.Succeeded _, HostResult.Deferred _ -> {}
                case HostResult.Stopped _ -> throw new InterruptedException();
                case HostResult.Failed(String host, Failure failure) ->
                    failures.add(new HostFailure(host, failure, Optional.empty(), false));
            }
        }
        return failures;
    }

    private HostResult checkHost(String host) {
        try {
            for (StartedChange change : context.changes().done(host)) {
                if (!change.on().equals(host)) {
                    // Checked under that alias.
                    continue;
                }
                Optional<Failure> ended = context.stop().interruptibly(() -> findCrashed(change));
                if (ended.isPresent()) {
                    Failure masked = context.settings().secrets().mask(ended.get());
                    context.emit(new Event.TaskFailed(context.now(), change.place(), masked));
                    return new HostResult.Failed(change.place().host(), masked);
                }
            }
            return new HostResult.Succeeded();
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        }
    }

    private static Optional<Failure> findCrashed(StartedChange change) throws InterruptedException {
        if (change.started().isEmpty()) {
            return Optional.empty();
        }
        StartedChange.Started original = change.started().get();
        try {
            StartedChange.Running now = original.query().now();
            if (now.name().equals(Optional.of(original.name()))) {
                return Optional.empty();
            }
            // Report it only once; the rollback may start another process.
            change.started(Optional.empty());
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
