package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.plan.PlannedOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the latest run of a trace in which a host has crashed and booted. */
record BootChecks(Scenario scenario, Trace trace, Invariant.Reporter reporter) {
    void check() {
        boot().filter(_ -> !trace.wasRefused()).ifPresent(boot -> {
            new StepChecks(trace, reporter).check();
            checkStop(boot);
            checkVerdict(boot.host());
        });
    }

    private Optional<Operation> boot() {
        return trace.operations()
                .filter(operation -> operation.kind() == Operation.Kind.BOOT)
                .findFirst();
    }

    /** After a verified reversal, a member does not run with the content that was taken out of a file. */
    private void checkVerdict(String host) {
        boolean isReported = trace.isUndo()
                ? trace.failure().isEmpty()
                : trace.end().hosts().stream()
                        .anyMatch(summary -> summary.host().equals(host)
                                && summary.standing().isRolledBack());
        if (!isReported) {
            return;
        }
        HostState now = trace.state().host(host);
        trace.operations(host)
                .filter(operation -> operation.kind() == Operation.Kind.RESTORE_FILE && operation.succeeded())
                .map(Operation::subject)
                .filter(path ->
                        trace.revertibleFiles(host).anyMatch(path::equals) && isRestoredUnderBootedMember(host, path))
                .filter(path -> now.isRunning() && now.isUnloaded(path))
                .filter(path -> !path.equals("b") || wasToStart(host))
                .forEach(_ -> reporter.report(Invariant.BOOTED_MEMBER_RUNS_ITS_FILES, host + " is " + now.summary()));
    }

    /** Neither the guard nor the unit's command names the file {@code b}, so only a planned start shows who reads it. */
    private boolean wasToStart(String host) {
        Set<String> starts = scenario.plays().stream()
                .flatMap(Scenario.PlaySpec::calls)
                .filter(call ->
                        call.module().equals("unit") && !call.arguments().contains("stopped"))
                .map(TaskSpec.Call::name)
                .collect(Collectors.toSet());
        return trace.events(Event.RunStarted.class)
                .limit(1)
                .flatMap(started -> started.plan().plays().stream())
                .flatMap(play -> play.tasks().stream())
                .anyMatch(task -> starts.contains(task.title())
                        && task.iterations(host).stream().anyMatch(PlannedOutcome::mayChange));
    }

    /** Whether the file's last change is its restoration, and the member that runs now has loaded what that has replaced. */
    private boolean isRestoredUnderBootedMember(String host, String path) {
        List<Operation> operations = trace.operations(host).toList().reversed();
        HostState now = trace.state().host(host);
        List<Operation> restores = operations.stream()
                .filter(operation -> operation.writes(path))
                .takeWhile(operation -> operation.kind() == Operation.Kind.RESTORE_FILE)
                .toList();
        return restores.stream()
                .anyMatch(restore -> operations.stream()
                        .anyMatch(write -> write.kind() == Operation.Kind.WRITE
                                && write.task().equals(restore.task())
                                && write.before().invocation() < now.invocation()
                                && write.after().file(path).equals(now.loaded().get(path))));
    }

    /** Looks at the tasks between a stop and the start that the playbook has after it. */
    private void checkStop(Operation boot) {
        List<Operation> own = trace.beforeFailure().operations(boot.host()).toList();
        Optional<Operation> stop = own.subList(0, Math.max(0, own.indexOf(boot))).reversed().stream()
                .filter(operation ->
                        operation.before().isRunning() != operation.after().isRunning())
                .findFirst()
                .filter(operation -> operation.kind() == Operation.Kind.STOP);
        List<String> whileStopped = stop.stream()
                .flatMap(made -> scenario.plays().stream()
                        .flatMap(Scenario.PlaySpec::calls)
                        .dropWhile(call -> !call.name().equals(made.task()))
                        .skip(1)
                        .takeWhile(call -> !call.module().equals("unit")))
                .map(TaskSpec.Call::name)
                .toList();
        own.stream()
                .filter(operation -> operation.kind().isChange()
                        && whileStopped.contains(operation.task())
                        && operation.before().isRunning())
                .forEach(operation -> reporter.report(Invariant.STOPPED_MEMBER_IS_DOWN, operation.toString()));
    }

    /** @param reference the playbook's run without the crash */
    void checkResumed(Trace reference) {
        Operation boot = boot().orElseThrow();
        // A boot may load a broken file that the playbook would have replaced, or never have loaded.
        if (reference.failure().isPresent()
                || !scenario.faults().isEmpty()
                || !boot.after().isServing()) {
            return;
        }
        // A resumed run cannot tell whether a command or a change of leader has overwritten an earlier run's edit.
        if (trace.lastRun().events(Event.ChangeOverwritten.class).anyMatch(Event.ChangeOverwritten::suspected)) {
            return;
        }
        HostState expected = reference.state().host(boot.host());
        HostState now = trace.state().host(boot.host());
        if (trace.failure().isPresent()) {
            reporter.report(Invariant.CRASHED_RUN_RESUMES, "it ended as " + trace.failure());
        } else if (now.isOutdated() && !expected.isOutdated() && expected.invocation() > 1 && expected.isRunning()) {
            reporter.report(Invariant.BOOTED_MEMBER_RUNS_ITS_FILES, boot.host() + " is " + now.summary());
        }
    }
}
