package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a run which succeeds, together with the killed runs that it continues, has not overlooked a crash. */
record CrashChecks(Scenario scenario, Trace trace, Invariant.Reporter reporter) {
    void check() {
        if (trace.failure().isPresent()) {
            return;
        }
        // After a failure, an operator has looked at the hosts.
        Trace sinceFailure = trace.from(
                trace.indexesOf(Event.RunEnded.class, ended -> ended.failure().isPresent())
                        .max()
                        .orElse(0));
        scenario.hosts().forEach(host -> checkMember(host, sinceFailure));
        checkSoaks(sinceFailure);
    }

    private void checkMember(String host, Trace runs) {
        boolean isStarting = false;
        boolean isStarted = false;
        boolean followsCommand = false;
        Optional<Operation> crash = Optional.empty();
        for (Trace.Entry entry : runs.entries()) {
            if (entry instanceof Trace.Logged(Event.TaskEnded ended)
                    && ended.place().host().equals(host)) {
                isStarted |= isStarting && ended.end() == Event.TaskEnd.CHANGED;
                isStarting = false;
            } else if (entry instanceof Trace.Logged(Event.BatchEnded ended)
                    && ended.hosts().contains(host)) {
                followsCommand = false;
            } else if (entry instanceof Operation operation && operation.host().equals(host)) {
                Operation.Kind kind = operation.kind();
                if (kind.isStart() || kind == Operation.Kind.STOP || operation.isSecretControl()) {
                    isStarting = kind.isStart();
                    isStarted = false;
                    crash = Optional.empty();
                } else if (kind == Operation.Kind.COMMAND) {
                    // A command may restart a service by killing it, so one that runs again after it has not crashed.
                    followsCommand = true;
                    crash = crash.filter(earlier -> earlier.kind() == Operation.Kind.CRASH);
                } else if (kind == Operation.Kind.CRASH && isDuringCommand(operation)) {
                    crash = Optional.of(operation);
                } else if (isStarted
                        && (kind == Operation.Kind.CRASH || (kind == Operation.Kind.RESPAWN && !followsCommand))) {
                    crash = Optional.of(operation);
                }
            }
        }
        crash.ifPresent(operation -> reporter.report(Invariant.CRASH_FAILS_THE_RUN, operation.toString()));
    }

    /** Whether a serving member has crashed while a command had the turn on it. */
    private boolean isDuringCommand(Operation crash) {
        return trace.operations(crash.host())
                .anyMatch(command -> command.kind() == Operation.Kind.COMMAND
                        && command.task().equals(crash.task())
                        && command.before().isServing()
                        && scenario.faults()
                                .contains(new Fault(Fault.Kind.CRASH, crash.task(), crash.host(), crash.subject())));
    }

    private void checkSoaks(Trace runs) {
        Set<List<Object>> due = new HashSet<>();
        List<String> batch = List.of();
        Event previous = null;
        for (Event event : runs.events(Event.class).toList()) {
            if (previous instanceof Event.SoakStarted soak && !(event instanceof Event.RunStarted)) {
                batch.forEach(host -> due.remove(List.of(soak.play(), host)));
            }
            if (event instanceof Event.BatchStarted started) {
                batch = started.hosts();
            } else if (event instanceof Event.ActStarted started
                    && started.act().kind().changes()
                    && !started.remedy()
                    && scenario.plays().get(started.place().play()).soaks()) {
                due.add(List.of(started.place().play(), started.place().host()));
            }
            previous = event;
        }
        due.forEach(missed -> reporter.report(Invariant.BATCH_IS_SOAKED, "play and host: " + missed));
    }
}
