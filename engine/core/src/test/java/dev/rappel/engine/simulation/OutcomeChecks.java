package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Checks the state in which a playbook has left the hosts against its verdict and the rules of rollback. */
final class OutcomeChecks {
    private final Scenario scenario;
    private final Invariant.Reporter reporter;
    private final Trace trace;
    private final ClusterState end;
    private final int lastPlay;

    /** The trace since the last play first started. */
    private final Trace play;

    OutcomeChecks(Scenario scenario, Trace trace, Invariant.Reporter reporter) {
        this.scenario = scenario;
        this.trace = trace;
        this.reporter = reporter;
        this.end = trace.state();
        this.lastPlay = trace.events(Event.PlayStarted.class)
                .mapToInt(Event.PlayStarted::play)
                .max()
                .orElse(0);
        this.play = trace.from(trace.indexesOf(Event.PlayStarted.class, started -> started.play() == lastPlay)
                .min()
                .orElse(0));
    }

    void check() {
        if (trace.failure().isEmpty() || !scenario.rollsBack()) {
            trace.operations()
                    .filter(operation -> operation.kind().isUndo())
                    .forEach(operation -> reporter.report(Invariant.NO_NEEDLESS_ROLLBACK, operation.toString()));
        }
        for (String host : scenario.hosts()) {
            // A rollback cannot know what a command has done to the member.
            boolean isRevertible =
                    trace.failure().isPresent() && trace.operations(host).noneMatch(Operation::isSecretControl);
            if (isRevertible) {
                checkVerdict(host);
            }
            if (scenario.rollsBack()) {
                checkAlways(host);
            }
            if (isRevertible && scenario.rollsBack()) {
                checkPointOfNoReturn(host);
                checkRollback(host);
            }
        }
    }

    private void checkVerdict(String host) {
        boolean isReported = trace.end().hosts().stream()
                .anyMatch(summary ->
                        summary.host().equals(host) && summary.standing().isRolledBack());
        // A host that had finished the play before a kill has nothing to roll back when it is refused afterwards.
        if (!isReported && !(endedAs(Failure.Kind.PUT_BACK) && hasFailed(host) && !isFinished(host))) {
            return;
        }
        HostState before = play.initial().host(host);
        HostState after = end.host(host);
        boolean runsRevertedFiles = after.isRunning()
                && after.invocation() != before.invocation()
                && play.revertibleFiles(host).anyMatch(after::isUnloaded);
        boolean isLeftDown = before.isServing() && !after.isServing() && !has(host, Operation.Kind.CRASH);
        if (!isRestored(host) || runsRevertedFiles || isLeftDown) {
            reporter.report(Invariant.ROLLED_BACK_IS_VERIFIED, host + " is " + after.summary());
        }
    }

    void checkAlwaysHasRun(String host) {
        for (TaskSpec.Block block : scenario.blocks().toList()) {
            List<String> body = TaskSpec.names(block.body());
            List<String> always = TaskSpec.names(block.always());
            boolean hasEntered = trace.operations(host)
                    .anyMatch(operation -> operation.kind().isChange() && body.contains(operation.task()));
            boolean hasLeft = trace.events(Event.TaskEnded.class)
                    .map(Event.TaskEnded::place)
                    .anyMatch(place -> place.host().equals(host) && always.contains(place.title()));
            if (!always.isEmpty() && hasEntered && !hasLeft && !has(host, Operation.Kind.DISCONNECT)) {
                reporter.report(Invariant.ALWAYS_RUNS_LAST, always + " did not run on " + host);
            }
        }
    }

    private void checkAlways(String host) {
        checkAlwaysHasRun(host);
        play.afterFailure()
                .operations(host)
                .dropWhile(operation -> !operation.kind().isChange())
                .filter(operation -> operation.kind().isUndo())
                .forEach(operation -> reporter.report(Invariant.ALWAYS_RUNS_LAST, operation.toString()));
    }

    private void checkPointOfNoReturn(String host) {
        List<String> committed = play.operations(host)
                .limit(pointOfNoReturn(host).orElse(0))
                .filter(operation -> operation.kind() == Operation.Kind.WRITE)
                .map(Operation::task)
                .toList();
        play.operations(host)
                .filter(operation ->
                        operation.kind() == Operation.Kind.RESTORE_FILE && committed.contains(operation.task()))
                .forEach(operation -> reporter.report(Invariant.POINT_OF_NO_RETURN_HOLDS, operation.toString()));
        if (hasFailed(host)
                && pointOfNoReturn(host).isPresent()
                && !isObstructed(host)
                && !endedAs(Failure.Kind.STUCK)) {
            reporter.report(Invariant.POINT_OF_NO_RETURN_HOLDS, "the run ended as " + trace.failure());
        }
    }

    private void checkRollback(String host) {
        if (isFinished(host) || isObstructed(host)) {
            return;
        }
        HostState after = end.host(host);
        play.revertibleFiles(host)
                .filter(path -> after.isRunning() && after.isUnloaded(path) && !isOriginal(host, path))
                .forEach(path -> reporter.report(Invariant.NO_EDIT_AWAITS_RESTART, path + " on " + host));
        boolean mayBeRefused = !end.hasQuorumWithout(host) || end.dataUpgraded();
        if (hasFailed(host) && pointOfNoReturn(host).isEmpty() && !mayBeRefused && !isRestored(host)) {
            reporter.report(Invariant.FAILED_HOST_IS_ROLLED_BACK, host + " is " + after.summary());
        }
    }

    /**
     * Returns the position, among the play's operations on a host, of the last start after which the member was seen
     * serving and a command then finished.
     */
    private OptionalInt pointOfNoReturn(String host) {
        List<Operation> operations = play.beforeFailure().operations(host).toList();
        OptionalInt start = OptionalInt.empty();
        OptionalInt served = OptionalInt.empty();
        OptionalInt point = OptionalInt.empty();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if (operation.kind().isStart() && operation.succeeded()) {
                start = OptionalInt.of(i);
            } else if (operation.kind() == Operation.Kind.SEEN_SERVING) {
                served = start;
            } else if (operation.kind() == Operation.Kind.COMMAND && hasEnded(operation)) {
                point = served;
            }
        }
        return point;
    }

    private boolean hasEnded(Operation command) {
        return command.succeeded()
                && play.events(Event.ActEnded.class)
                        .anyMatch(ended -> ended.place().host().equals(command.host())
                                && ended.act().subject().equals(command.subject()));
    }

    private boolean endedAs(Failure.Kind kind) {
        return trace.failure().equals(Optional.of(kind));
    }

    private boolean isRestored(String host) {
        return play.revertibleFiles(host).allMatch(path -> isOriginal(host, path) || isOnlyRewritten(host, path));
    }

    /** Whether the service has overwritten a file that the last play has not edited, so that no rollback covers it. */
    private boolean isOnlyRewritten(String host, String path) {
        return path.equals(HostState.CONFIG)
                && play.hasRevertedEdit(host)
                && play.operations(host)
                        .filter(operation -> operation.writes(path))
                        .allMatch(write -> scenario.playOf(write.task()) < lastPlay);
    }

    private boolean isOriginal(String host, String path) {
        return end.host(host).file(path).equals(play.initial().host(host).file(path));
    }

    /** Whether the host has a failure that nothing has rescued. */
    private boolean hasFailed(String host) {
        return play.events(Event.BatchFailed.class)
                .flatMap(failed -> failed.failure().hosts().stream())
                .anyMatch(state -> state.host().equals(host) && state.failure().isPresent());
    }

    private boolean isFinished(String host) {
        return play.events(Event.HostDone.class)
                .anyMatch(done -> done.play() == lastPlay && done.host().equals(host));
    }

    private boolean has(String host, Operation.Kind kind) {
        return play.operations(host).anyMatch(operation -> operation.kind() == kind);
    }

    /** Whether a fault has prevented a complete rollback. */
    private boolean isObstructed(String host) {
        return has(host, Operation.Kind.DISCONNECT)
                || play.operations(host)
                        .anyMatch(
                                operation -> operation.kind() == Operation.Kind.RESTORE_FILE && !operation.succeeded())
                || has(host, Operation.Kind.MISSING_BACKUP);
    }
}
