package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Checks each operation of a trace's latest run against the state and the journal at that moment. */
final class StepChecks {
    private final Invariant.Reporter reporter;
    private final Trace trace;

    StepChecks(Trace trace, Invariant.Reporter reporter) {
        this.trace = trace;
        this.reporter = reporter;
    }

    void check() {
        Trace run = trace.lastRun();
        Plan plan = run.events(Event.RunStarted.class).findFirst().orElseThrow().plan();
        ClusterState state = run.initial();
        Map<String, Event.ActStarted> runningActs = new HashMap<>();
        for (int i = trace.size() - run.size(); i < trace.size(); i++) {
            switch (trace.entries().get(i)) {
                case Trace.Logged(Event.ActStarted started) ->
                    runningActs.put(started.place().host(), started);
                case Trace.Logged(Event.ActEnded ended) ->
                    runningActs.remove(ended.place().host());
                case Trace.Logged(Event.HostDone done) -> checkDone(done, trace.prefix(i));
                case Trace.Logged(Event.SafeguardSettled settled) -> checkSafeguard(settled, trace.prefix(i));
                case Trace.Logged _ -> {}
                case Operation operation -> {
                    checkSafeguarded(operation, state, trace.prefix(i));
                    if (operation.kind() == Operation.Kind.COMMAND) {
                        checkTurn(operation, trace.prefix(i));
                    } else if (!followsBoot(operation, i)) {
                        checkAvailability(operation, state);
                    }
                    checkUndo(operation, state);
                    if (operation.kind() == Operation.Kind.STALE_ANSWER) {
                        reporter.report(Invariant.ANSWERS_FOLLOW_PROBES, operation.toString());
                    }
                    if (operation.kind() == Operation.Kind.UNREVIEWED_START) {
                        reporter.report(Invariant.START_IS_REVIEWED, operation.toString());
                    }
                    if (operation.kind().isChange()) {
                        checkChange(operation, runningActs.get(operation.host()), plan, trace.prefix(i));
                    }
                    state = state.after(operation);
                }
            }
        }
    }

    private void checkSafeguard(Event.SafeguardSettled settled, Trace before) {
        if (!settled.change().equals(direction()) || hasSafeguard(before)) {
            reporter.report(Invariant.SAFEGUARD_COMES_FIRST_AND_ONCE, "needless: " + settled);
        }
    }

    private void checkSafeguarded(Operation operation, ClusterState state, Trace before) {
        boolean undoStarts = trace.isUndo()
                && operation.kind() == Operation.Kind.RESTORE_SERVICE
                && operation.after().isRunning()
                && operation.after().invocation()
                        != state.host(operation.host()).invocation();
        if ((undoStarts || (operation.kind().isStart() && !trace.isUndo())) && !hasSafeguard(before)) {
            reporter.report(Invariant.SAFEGUARD_COMES_FIRST_AND_ONCE, "missing before " + operation);
        }
    }

    private String direction() {
        return trace.isUndo() ? SimulatedGuard.Backup.BACK : SimulatedGuard.Backup.FORWARD;
    }

    private boolean hasSafeguard(Trace before) {
        return before.events(Event.SafeguardSettled.class)
                .reduce((_, last) -> last)
                .filter(last -> last.change().equals(direction()))
                .isPresent();
    }

    /** No guard can foresee the crash of a peer between its verdict and the step that it has allowed. */
    private boolean followsBoot(Operation step, int index) {
        int last = index - 1;
        // Where a handover rewrites files, they are read once more after the verdict, before the step is journalled.
        while (last > 0
                && trace.initial().rewritesConfig()
                && announcesStep(trace.entries().get(last))) {
            last--;
        }
        if (last < 0 || !(trace.entries().get(last) instanceof Operation boot) || boot.kind() != Operation.Kind.BOOT) {
            return false;
        }
        // A member that was down needed no verdict, and its own boot has started it.
        return boot.host().equals(step.host())
                || List.of(boot.subject().split(" ")).contains(step.host());
    }

    private static boolean announcesStep(Trace.Entry entry) {
        return entry instanceof Trace.Logged(Event event)
                && (event instanceof Event.UndoStepStarted
                        || event instanceof Event.GuardAsked
                        || event instanceof Event.ActStarted);
    }

    private void checkAvailability(Operation operation, ClusterState state) {
        if (!operation.interruptsMember() || operation.kind().isExternal()) {
            return;
        }
        if (!state.hasQuorumWithout(operation.host())) {
            reporter.report(Invariant.QUORUM_IS_KEPT, operation.toString());
        } else if (state.leader().equals(operation.host())) {
            reporter.report(Invariant.LEADER_TRANSFERS_FIRST, operation.toString());
        }
    }

    /** A member is back once it was seen to serve, or a task that declares it has taken over. */
    private void checkTurn(Operation command, Trace before) {
        if (!command.interruptsMember()) {
            return;
        }
        Map<String, Operation> notBack = new HashMap<>();
        before.operations().forEach(earlier -> {
            if (earlier.kind() == Operation.Kind.COMMAND && earlier.interruptsMember()) {
                notBack.put(earlier.host(), earlier);
            } else if (earlier.kind() == Operation.Kind.SEEN_SERVING || earlier.kind() == Operation.Kind.STOP) {
                notBack.remove(earlier.host());
            }
        });
        notBack.remove(command.host());
        notBack.values()
                .forEach(earlier -> reporter.report(Invariant.COMMANDS_TAKE_TURNS, command + " after " + earlier));
    }

    private void checkDone(Event.HostDone done, Trace before) {
        // A resumed run passes through the plays that had finished, whatever has happened since.
        if (before.events(Event.PlayStarted.class).anyMatch(started -> started.play() > done.play())) {
            return;
        }
        String host = done.host();
        List<Operation> controls = before.operations(host)
                .filter(operation -> operation.kind().isStart()
                        || operation.kind() == Operation.Kind.STOP
                        || operation.kind() == Operation.Kind.RESTORE_SERVICE
                        || operation.kind() == Operation.Kind.CRASH)
                .toList();
        // No guard watches the start of a member that the run has not taken down.
        boolean hasCrashed = controls.stream().anyMatch(operation -> operation.kind() == Operation.Kind.CRASH);
        // A boot may bring up a member whose start has failed.
        if (!controls.isEmpty()
                && !hasCrashed
                && !before.state().host(host).isServing()
                && controls.getLast().kind().isStart()
                && !controls.getLast().after().isServing()) {
            reporter.report(Invariant.DONE_IS_VERIFIED, host + " does not serve");
        }
    }

    private void checkUndo(Operation operation, ClusterState state) {
        boolean losesEdit =
                operation.before().holdsManualEdit() && !operation.after().holdsManualEdit();
        boolean lostBackup = operation.kind() == Operation.Kind.MISSING_BACKUP
                && !trace.isUndo()
                && !wasRestored(operation)
                && !wasNeverBackedUp(operation);
        if ((operation.kind().isUndo() && losesEdit) || lostBackup) {
            reporter.report(Invariant.NOTHING_IS_DESTROYED, operation.toString());
        }
        if (operation.kind().isUndo()
                && !state.canReadData(operation.after().file(HostState.BINARY))
                && !isOvertakenByPeer(operation.host())) {
            reporter.report(Invariant.DATA_STAYS_READABLE, operation.toString());
        }
    }

    /**
     * Whether the boot of the last peer on the old binary has upgraded the data after the guard had allowed this host's
     * reversal. Nothing can prevent that, but the run must admit it.
     */
    private boolean isOvertakenByPeer(String host) {
        return trace.failure().equals(Optional.of(Failure.Kind.STUCK))
                && trace.indexesOf(
                                Event.UndoStarted.class,
                                started -> started.host().equals(host))
                        .mapToObj(trace::from)
                        .anyMatch(reversal -> !reversal.initial().dataUpgraded()
                                && reversal.operations()
                                        .anyMatch(other -> other.kind() == Operation.Kind.BOOT
                                                && !other.host().equals(host)));
    }

    /** Restoring a file uses up its backup, which a resumed rollback misses if the file was edited in between. */
    private boolean wasRestored(Operation missing) {
        return missing.before().file(missing.subject()).equals(HostState.EDITED)
                && trace.operations(missing.host())
                        .anyMatch(operation -> operation.kind() == Operation.Kind.RESTORE_FILE
                                && operation.task().equals(missing.task()));
    }

    /** A run that is killed before its backup leaves none, and an edit by hand then looks like that run's write. */
    private boolean wasNeverBackedUp(Operation missing) {
        long attempts = trace.events(Event.ChangeStarted.class)
                .filter(started -> started.on().equals(missing.host())
                        && started.place().title().equals(missing.task()))
                .count();
        long backups = trace.operations(missing.host())
                .filter(operation -> operation.kind() == Operation.Kind.BACK_UP
                        && operation.task().equals(missing.task()))
                .count();
        return missing.before().file(missing.subject()).equals(HostState.EDITED) && backups < attempts;
    }

    private void checkChange(Operation operation, Event.ActStarted started, Plan plan, Trace before) {
        if (started == null || !started.place().title().equals(operation.task())) {
            reporter.report(Invariant.JOURNAL_COMES_FIRST, operation.toString());
            return;
        }
        Place place = started.place();
        TaskPlan task = plan.plays().get(place.play()).tasks().get(place.task());
        List<PlannedOutcome> outcomes = task.iterations(place.host());
        if (!isPlanned(operation, outcomes)
                && !followsUnpredictableChange(operation, before.lastRun())
                && !editsRewrittenFile(operation, before.lastRun())) {
            reporter.report(Invariant.PLAN_IS_WHAT_RUNS, operation + "; planned: " + outcomes);
        }
        if (operation.kind() == Operation.Kind.COMMAND) {
            checkRepeat(operation, task, before);
        } else if (operation.interruptsMember() && !showsInterruption(task, place.host())) {
            reporter.report(Invariant.INTERRUPTIONS_ARE_SHOWN, operation + "; planned: " + outcomes);
        }
    }

    /** A member that was down in the plan may be up by its turn, so that the start which is shown becomes a restart. */
    private static boolean showsInterruption(TaskPlan task, String host) {
        return task.on(host)
                .filter(own ->
                        !own.interruptions().isEmpty() || own.changingActs().anyMatch(Act::startsService))
                .isPresent();
    }

    private static boolean isPlanned(Operation operation, List<PlannedOutcome> outcomes) {
        Optional<Act.Difference> difference = operation.kind() == Operation.Kind.WRITE && operation.succeeded()
                ? Optional.of(new Act.Difference(
                        new Value.Text(operation.before().file(operation.subject())),
                        new Value.Text(operation.after().file(operation.subject()))))
                : Optional.empty();
        return outcomes.stream().anyMatch(PlannedOutcome.Later.class::isInstance)
                || acts(outcomes)
                        .anyMatch(
                                act -> difference.isEmpty() || act.difference().equals(difference));
    }

    /** After a command, a start, a stop or a failure, the plan does not promise what later tasks find on the host. */
    private static boolean followsUnpredictableChange(Operation operation, Trace run) {
        return run.events(Event.TaskFailed.class).findAny().isPresent()
                || run.events(Event.UndoStarted.class).findAny().isPresent()
                || run.operations(operation.host())
                        .anyMatch(earlier -> earlier.kind().isChange() && earlier.kind() != Operation.Kind.WRITE);
    }

    /** A task may edit a file that a change of leader has rewritten since the plan. */
    private static boolean editsRewrittenFile(Operation operation, Trace run) {
        return operation.writes(HostState.CONFIG) && run.hasRevertedEdit(operation.host());
    }

    private void checkRepeat(Operation command, TaskPlan task, Trace before) {
        List<PlannedOutcome> outcomes = task.iterations(command.host());
        // A handler runs at each flush before which it was notified, so a command is identified by its position too.
        Place place = before.events(Event.ActStarted.class)
                .filter(started -> started.place().host().equals(command.host()))
                .toList()
                .getLast()
                .place();
        // After a failure, a resumed run repeats what followed a reverted change.
        Trace sinceFailure = before.from(
                before.indexesOf(Event.RunEnded.class, _ -> true).max().orElse(0));
        OptionalInt end = sinceFailure
                .indexesOf(
                        Event.ActEnded.class,
                        ended -> !ended.remedy() && ended.place().equals(place))
                .max();
        if (end.isPresent()
                && !isTriggeredAgain(command, task, sinceFailure.from(end.getAsInt() + 1))
                && !hasMissedItsTrigger(command, task, sinceFailure, end.getAsInt() + 1)
                && !mayBeOverwritten(place, sinceFailure, end.getAsInt() + 1)) {
            reporter.report(Invariant.FINISHED_COMMAND_RUNS_ONCE, command.toString());
            return;
        }
        boolean isRepeat = before.events(Event.ActStarted.class)
                        .filter(started -> !started.remedy() && started.place().equals(place))
                        .count()
                > 1;
        boolean isAnnounced = acts(outcomes)
                        .filter(act -> act.subject().equals(command.subject()))
                        .flatMap(act -> act.description().lines())
                        .anyMatch(line -> line.startsWith("runs again"))
                || outcomes.stream()
                        .anyMatch(outcome -> outcome instanceof PlannedOutcome.Later(String because)
                                && because.contains("runs again:"));
        if (isRepeat && !isAnnounced) {
            reporter.report(Invariant.REPEAT_IS_ANNOUNCED, command + "; planned: " + outcomes);
        }
    }

    /**
     * A resumed run redoes what a change of leader, a crash or a person has undone. A handler of a task that has changed
     * the host again must then run again too, or that change would never take effect. So must a command whose own edit
     * a change of leader has reverted. The plan still has to say so.
     */
    private static boolean isTriggeredAgain(Operation command, TaskPlan task, Trace sinceItsEnd) {
        String host = command.host();
        if (command.writes(HostState.CONFIG) && sinceItsEnd.hasRevertedEdit(host)) {
            return true;
        }
        boolean wasUndone = sinceItsEnd.hasRevertedEdit(host)
                || sinceItsEnd
                        .operations(host)
                        .anyMatch(earlier -> earlier.kind().isExternal());
        return wasUndone
                && !task.follows().isEmpty()
                && sinceItsEnd
                        .operations(host)
                        .anyMatch(earlier -> earlier.kind().isChange());
    }

    /**
     * A change of leader has reverted the edit before the command ran for it, so the command runs again once the edit is
     * repeated.
     *
     * @param since the index after the command's end
     */
    private static boolean hasMissedItsTrigger(Operation command, TaskPlan task, Trace trace, int since) {
        return !task.follows().isEmpty()
                && trace.prefix(since).hasRevertedEdit(command.host())
                && trace.from(since).operations(command.host()).anyMatch(later -> later.writes(HostState.CONFIG));
    }

    /**
     * Nobody knows which files a command writes. Once a run has recorded that its handover may overwrite those of this
     * command, it fails, and {@code resume} repeats the command. A kill just before that failure must not lose the edit.
     *
     * @param since the index after the command's end
     */
    private static boolean mayBeOverwritten(Place command, Trace trace, int since) {
        return trace.initial().rewritesConfig()
                && trace.from(since).events(Event.ActStarted.class).anyMatch(Event.ActStarted::remedy)
                && trace.indexesOf(Event.ChangeOverwritten.class, _ -> true)
                        .filter(index -> index >= since)
                        .mapToObj(index -> EngineAdapter.overwrittenChange(trace.prefix(index + 1)))
                        .anyMatch(change -> change.place().equals(command));
    }

    private static Stream<Act> acts(List<PlannedOutcome> outcomes) {
        return outcomes.stream().flatMap(outcome -> outcome.changingActs().stream());
    }
}
