package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import java.util.stream.Stream;

/** Checks the state in which an {@code undo} has left the hosts against its verdict. */
record UndoChecks(Scenario scenario, Trace trace, Invariant.Reporter reporter) {
    void check() {
        Trace undo = trace.lastRun();
        undo.operations()
                .filter(operation -> operation.kind().isChange()
                        && scenario.blocks()
                                .noneMatch(
                                        block -> TaskSpec.names(block.always()).contains(operation.task())))
                .forEach(operation -> reporter.report(Invariant.PLAN_IS_WHAT_RUNS, "undo ran a task: " + operation));
        undo.operations()
                .filter(operation -> operation.kind() == Operation.Kind.RESTORE_FILE)
                .filter(operation -> undo.initial()
                        .host(operation.host())
                        .file(operation.subject())
                        .equals(HostState.EDITED))
                .forEach(operation -> reporter.report(Invariant.UNDO_IS_BLOCKED_IN_TIME, operation.toString()));
        undo.operations()
                .filter(operation -> operation.kind() == Operation.Kind.MISSING_BACKUP && !lookedReverted(operation))
                .forEach(operation -> reporter.report(Invariant.UNDO_IS_BLOCKED_IN_TIME, operation.toString()));
        if (trace.failure().isEmpty()) {
            trace.initial().hosts().keySet().forEach(this::checkRestored);
            scenario.hosts().forEach(new OutcomeChecks(scenario, trace, reporter)::checkAlwaysHasRun);
        }
    }

    /** If a later task has written the original content again, an inspection cannot tell that a backup is needed. */
    private boolean lookedReverted(Operation restore) {
        String content = trace.lastRun().initial().host(restore.host()).file(restore.subject());
        return trace.operations(restore.host())
                .filter(write ->
                        write.kind() == Operation.Kind.WRITE && write.task().equals(restore.task()))
                .anyMatch(write -> write.before().file(restore.subject()).equals(content));
    }

    private int undoStart() {
        return trace.indexesOf(Event.RunStarted.class, EngineAdapter::isUndo)
                .min()
                .orElseThrow();
    }

    /** An undo runs the {@code always} of a block that a kill has cut short, and what that cleanup writes must stay. */
    private Stream<String> undoneFiles(String host) {
        return trace.revertibleFiles(host)
                .filter(path -> trace.from(undoStart())
                        .operations(host)
                        .noneMatch(operation -> operation.kind() == Operation.Kind.WRITE && operation.writes(path)));
    }

    private void checkRestored(String host) {
        HostState original = trace.initial().host(host);
        HostState now = trace.state().host(host);
        boolean isRestored = undoneFiles(host).allMatch(path -> now.file(path).equals(original.file(path)));
        // What a command has done to the member cannot be undone.
        boolean isBeyondUndo = trace.operations(host)
                .anyMatch(operation -> operation.kind() == Operation.Kind.CRASH || operation.isSecretControl());
        boolean runsUndoneFiles = now.isRunning() && undoneFiles(host).anyMatch(now::isUnloaded);
        if (!isRestored || (!isBeyondUndo && (!now.isServing() || runsUndoneFiles))) {
            reporter.report(Invariant.UNDO_IS_VERIFIED, host + " is " + now.summary());
        }
    }
}
