package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.SharedPaths;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.Gate;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.Reversal;
import dev.rappel.engine.undo.ReversalPlanner;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what becomes of one host after a failure or in an {@code undo}, and reports a verdict that is true. */
public final class HostRollback {
    private final RunLog log;
    private final RunControl control;
    private final RunHosts hosts;
    private final Guards guards;
    private final Gate gate;
    private final Map<List<String>, String> stuckHosts = new ConcurrentHashMap<>();

    /** The changes that each host's rollback has left for after its {@code always} tasks. */
    private final Map<String, RollbackScope> postponed = new ConcurrentHashMap<>();

    /** The checks of the hosts that an {@code undo} has finished. */
    private final SequencedMap<String, RestoredHostCheck> undone = new LinkedHashMap<>();

    public HostRollback(RunLog log, RunControl control, RunHosts hosts, Guards guards, Gate gate) {
        this.log = log;
        this.control = control;
        this.hosts = hosts;
        this.guards = guards;
        this.gate = gate;
    }

    /** Why a host was deliberately not rolled back. */
    enum Withheld implements Failure.Reason {
        ON_REQUEST,
        POINT_OF_NO_RETURN,
        /** Everything else was reverted and verified. */
        IRREVERSIBLE
    }

    /** Whether anything was reverted, and the host's failure if it has one. */
    public record Result(boolean rolledBack, Optional<HostFailure> failure) {}

    /**
     * @param delegated whether the task was delegated, in which case the unreachable host may be the delegate
     * @param needed selects the paths that the host's {@code always} tasks name
     */
    public HostFailure afterOwnFailure(String host, Failure failure, boolean delegated, Predicate<String> needed) {
        HostFailure failed = new HostFailure(host, failure);
        List<Entry> open = log.ledger().open(host);
        // An act that lost its connection counts as failed even if the host has reconnected.
        boolean unreachable =
                failure.kind() == Failure.Kind.UNREACHABLE && (open.isEmpty() || !hasFailed(open.getLast()));
        // With `delegate_to`, it may be the delegate that is unreachable. The host itself is then reported as lost only
        // if it has open changes.
        if (unreachable && !(delegated && open.isEmpty())) {
            log.emit(new Event.HostLost(log.now(), host, failure));
        }
        if (leftHostAlone(open)) {
            return failed;
        }
        // No change has undo steps, as when the only one is a command that has failed, so there is nothing to roll
        // back. But if an irreversible change has finished on a reachable host, the code below must report that it
        // stays.
        if (open.stream().allMatch(Entry::isIrreversible)
                && (unreachable || open.stream().noneMatch(Entry::isIrrevocablyDone))) {
            return unreachable ? failed.withPendingChanges(open) : failed;
        }
        if (!control.settings().rollsBack()) {
            return unreachable ? failed.withPendingChanges(open) : failed.stuck(leftForInspection(open), open);
        }
        RollbackScope scope = RollbackScope.of(open, true);
        // What stays after a stop request needs no repair: a resumed run continues from it.
        Optional<Failure> stuck = rollBack(
                host,
                scope,
                needed,
                pointOfNoReturn(scope)
                        .or(() -> irreversible(scope.irreversible()))
                        .filter(_ -> failure.kind() != Failure.Kind.INTERRUPTED));
        if (scope.pointOfNoReturn().isEmpty()) {
            scope.kept().forEach(entry -> log.reportKept(entry, "may hold data that exists nowhere else"));
        }
        if (stuck.isEmpty()) {
            return failed.rolledBack(open);
        } else if (stuck.get().is(Withheld.IRREVERSIBLE) && !scope.reverted().isEmpty()) {
            return failed.rolledBack(open).stuck(stuck.get(), open);
        }
        return unreachable && stuck.get().kind() == Failure.Kind.UNREACHABLE
                ? failed.withPendingChanges(open)
                : failed.stuck(stuck.get(), open);
    }

    /** Whether there is nothing to roll back, because these changes have written only to the control machine, if at all. */
    private boolean leftHostAlone(List<Entry> changes) {
        return changes.stream()
                .allMatch(change -> change.undo() instanceof Undo.Nothing
                        && guards.callOf(change)
                                .filter(call -> call.module().writesOnlyLocally())
                                .isPresent());
    }

    private static boolean hasFailed(Entry change) {
        return change.state() != Entry.State.STARTED && !change.hasSucceeded() && !change.has(Entry.Mark.LOST);
    }

    /** Handles a host that was partway through a play when another one failed. */
    public Result afterFailureOf(String host, BatchFailure cause, Predicate<String> needed) {
        RollbackScope scope = RollbackScope.of(log.ledger().open(host), false);
        if (leftHostAlone(scope.reverted()) || !control.settings().rollsBack()) {
            return new Result(false, Optional.empty());
        }
        // This host has not failed, so a command that stays is normally harmless: a successful run passes through the
        // same state. That is not so if the rollback restarts a service, which then runs with its old files on top of
        // what the command did. The host needs attention then.
        List<Entry> restartedOn = scope.reverted().stream().noneMatch(Entry::disrupts)
                ? List.of()
                : scope.irreversible().stream()
                        .filter(entry -> entry.id() > lastId(scope.kept())
                                && !entry.place().isInTask(cause.play(), cause.task()))
                        .toList();
        Optional<Failure> stuck = rollBack(host, scope, needed, irreversible(restartedOn));
        if (stuck.isPresent()) {
            Failure why = Failure.of(Failure.Kind.FAILED, "was partially changed when " + cause.culprit() + " failed");
            return new Result(false, Optional.of(new HostFailure(host, why).stuck(stuck.get(), scope.reverted())));
        }
        reportIrreversible(scope);
        return new Result(true, Optional.empty());
    }

    /**
     * Reverts the {@link SharedPaths} of hosts that are about to be rolled back. What fails here is tried again, and
     * reported, by each host's own rollback.
     */
    public void revertSharedPaths(List<BatchFailure.HostState> stopped) {
        List<Entry> shared = SharedPaths.changes(stopped.stream()
                .filter(host -> host.failure()
                        .filter(why -> why.kind() == Failure.Kind.UNREACHABLE)
                        .isEmpty())
                .flatMap(host ->
                        RollbackScope.of(
                                log.ledger().open(host.host()), host.failure().isPresent())
                                .reverted()
                                .stream())
                .filter(entry -> entry.isInEffect() && !entry.controlsService())
                .toList());
        if (control.settings().rollsBack() && !shared.isEmpty()) {
            String host = shared.getLast().place().host();
            Outcome _ = run(host, () -> planner(host).rollback(RollbackScope.everything(shared), shared, List.of()));
        }
    }

    private static long lastId(List<Entry> entries) {
        return entries.isEmpty() ? -1 : entries.getLast().id();
    }

    /** Removes the new files that a rollback has left for the {@code always} tasks. Returns why that failed. */
    public Optional<Failure> afterAlways(String host) {
        return Optional.ofNullable(postponed.remove(host))
                .flatMap(scope -> run(
                                host,
                                () -> unblocked(
                                        host,
                                        scope,
                                        () -> planner(host)
                                                .cleanUp(
                                                        scope,
                                                        log.ledger().entries(host),
                                                        log.ledger().records(host))))
                        .result()
                        .failure());
    }

    /**
     * Reverts changes at the operator's request.
     *
     * @param approved the acts of the host's plan
     * @param needed selects the paths that the host's {@code always} tasks name
     */
    public void undo(
            String host, List<Entry> entries, UndoOptions options, List<Act> approved, Predicate<String> needed)
            throws Failure, InterruptedException {
        reserve(host, entries);
        // The host may have changed while it waited for the others.
        Reversal reversal =
                planner(host).undo(entries, SharedPaths.records(host, entries, log.ledger()::records), options);
        Optional<PlannedOutcome.Blocked> blocker = reversal.blocker()
                .or(() -> reversal.findUnapproved(approved)
                        .map(act -> new PlannedOutcome.Blocked(
                                "", "it now needs a step that is not in the plan: " + act.line(), "")));
        if (blocker.isPresent()) {
            throw Failure.of(Failure.Kind.FAILED, host + " cannot be undone")
                    .why(blocker.get().why())
                    .help(blocker.get().help());
        }
        // Only the first attempt records the units' states. A resumed undo needs them to distinguish a unit that an
        // operator had stopped, which stays stopped, from one that the first attempt has stopped.
        if (entries.stream().noneMatch(Entry::isReverting)) {
            reversal.expected()
                    .forEach(machine -> log.emit(new Event.StatesRecorded(
                            log.now(),
                            new HostRecord(host, machine.change().on(), HostRecord.Moment.UNDO, machine.found()))));
        }
        RollbackScope scope = RollbackScope.everything(entries);
        Optional<Failure> stuck = revert(host, scope, needed, () -> reversal, Optional.empty());
        reportIrreversible(scope);
        requireUndone(host, stuck);
        undone.put(host, new RestoredHostCheck(log, control, hosts, reversal));
        requireStillRestored(1);
    }

    /** Checks that the services of the hosts that were undone last are still running. */
    public void requireStillRestored(int count) throws Failure, InterruptedException {
        for (var host : undone.reversed().entrySet().stream().limit(count).toList()) {
            try {
                host.getValue().requireStates();
            } catch (Failure crashed) {
                Optional<Failure> stuck = Optional.of(log.secrets().mask(crashed));
                log.emit(new Event.UndoEnded(log.now(), host.getKey(), stuck, List.of(), false, Duration.ZERO));
                requireUndone(host.getKey(), stuck);
            }
        }
    }

    private static void requireUndone(String host, Optional<Failure> stuck) throws Failure {
        if (stuck.isPresent()) {
            throw Failure.of(Failure.Kind.STUCK, host + " could not be undone")
                    .why(stuck.get().getMessage())
                    .help(stuck.get().help())
                    .evidence(stuck.get().evidence());
        }
    }

    /** Waits for other runs before a host's undo begins, so that giving up leaves nothing to repair. */
    private void reserve(String host, List<Entry> entries) throws Failure, InterruptedException {
        try {
            for (Entry entry : entries.stream().filter(Entry::isInEffect).toList()) {
                gate.reserve(entry.place(), control.interruptibly(() -> guards.affectedByUndo(entry)));
            }
        } catch (Failure failure) {
            // The rollback meets any other failure again, and reports it.
            if (failure.kind() == Failure.Kind.LOCKED) {
                throw HostFailure.combine(
                        List.of(new HostFailure(host, failure)), log.ledger().hasChangedHosts());
            }
        }
    }

    private void reportIrreversible(RollbackScope scope) {
        Entry.withoutRetriedCommands(scope.irreversible()).stream()
                .filter(entry -> !entry.isFailedCheck())
                .forEach(entry ->
                        log.reportKept(entry, log.ledger().isUndo() ? "cannot be undone" : "cannot be rolled back"));
    }

    private Optional<Failure> rollBack(
            String host, RollbackScope scope, Predicate<String> needed, Optional<Failure> remaining) {
        return revert(host, scope, needed, () -> plan(host, scope), remaining);
    }

    private ReversalPlanner planner(String host) {
        Place place = log.ledger().entries(host).stream()
                .map(Entry::place)
                .findFirst()
                .orElse(new Place(0, 0, 0, host, ""));
        return new ReversalPlanner(
                (on, user) -> hosts.open(place, on, user),
                guards::callOf,
                guards::mayRewriteConfig,
                guards::restartsAfterRevert,
                log.secrets());
    }

    private Reversal plan(String host, RollbackScope scope) throws Failure, InterruptedException {
        return unblocked(
                host,
                scope,
                () -> planner(host)
                        .rollback(
                                scope, log.ledger().entries(host), log.ledger().records(host)));
    }

    private static Reversal unblocked(String host, RollbackScope scope, RunControl.Wait<Reversal, Failure> plan)
            throws Failure, InterruptedException {
        Reversal reversal = RunHosts.retryOnce(plan);
        if (reversal.blocker().isPresent()) {
            PlannedOutcome.Blocked blocker = reversal.blocker().get();
            throw Failure.of(Failure.Kind.STUCK, "cannot restore \"" + blocker.what() + "\"")
                    .why(blocker.why())
                    .help(list(
                            "check " + host + " manually; not rolled back:",
                            scope.reverted().reversed()));
        }
        return reversal;
    }

    /**
     * @param remaining why the host needs attention even if everything in the scope is reverted
     * @return why the host is not as it was
     */
    private Optional<Failure> revert(
            String host,
            RollbackScope scope,
            Predicate<String> needed,
            RunControl.Wait<Reversal, Failure> plan,
            Optional<Failure> remaining) {
        TimeSource.Stopwatch watch = control.stopwatch();

        log.tryEmitDurably(new Event.UndoStarted(
                log.now(),
                host,
                scope.reverted().stream().mapToInt(entry -> entry.acts().size()).sum()));
        RollbackScope later = scope.newPaths(needed);
        Outcome outcome = run(host, () -> plan.end().postponing(later.reverted()));
        Optional<Failure> failed = outcome.result() instanceof Rollback.Refused(Failure why)
                ? Optional.of(restoreUnloaded(host, scope, why))
                : outcome.result().failure();
        if (failed.isEmpty() && !later.reverted().isEmpty()) {
            postponed.put(host, later);
        }
        // An act that has not finished, such as a stop past its deadline, may take effect although its member serves.

        boolean back = failed.isEmpty()
                && Stream.concat(scope.reverted().stream(), scope.irreversible().stream())
                        .allMatch(entry -> entry.hasSucceeded());
        gate.release(host, back);
        List<Failure> failures =
                Stream.concat(failed.stream(), remaining.stream()).toList();
        Optional<Failure> stuck = failures.isEmpty()
                ? Optional.empty()
                : Optional.of(log.secrets().mask(Rollback.merge(failures)));
        log.unwritten()
                .filter(_ -> !scope.reverted().isEmpty())
                .ifPresent(why -> log.report(
                        scope.reverted().getLast().place(),
                        "this rollback could not be recorded in the journal: " + why.getMessage()));
        log.emit(new Event.UndoEnded(
                log.now(),
                host,
                stuck,
                Entry.withoutRetriedCommands(scope.irreversible()).stream()
                        .filter(entry -> !entry.hasSucceeded() && !entry.isFailedCheck())
                        .map(entry -> entry.place().title())
                        .distinct()
                        .toList(),
                !scope.kept().isEmpty() || scope.irreversible().stream().anyMatch(Entry::isIrrevocablyDone),
                scope.pointOfNoReturn().isPresent() && !scope.kept().isEmpty(),
                outcome.kept(),
                watch.elapsed(),
                failed.isEmpty() && remaining.isPresent() && !scope.reverted().isEmpty(),
                outcome.revertedAboveKept()));
        return stuck;
    }

    /** The components after the first are those of {@link Event.UndoEnded}. */
    private record Outcome(Rollback.Result result, List<String> kept, List<Long> revertedAboveKept) {
        Outcome(Rollback.Result result) {
            this(result, List.of(), List.of());
        }
    }

    private Outcome run(String host, RunControl.Wait<Reversal, Failure> plan) {
        Reversal reversal;
        try {
            reversal = plan.end();
        } catch (Failure failure) {
            return new Outcome(
                    failure.kind() == Failure.Kind.UNREACHABLE
                            ? new Rollback.Stuck(failure)
                            : new Rollback.Refused(failure));
        } catch (InterruptedException | RuntimeException e) {
            return new Outcome(Rollback.interrupted(e));
        }
        Place place = reversal.scope().reverted().stream()
                .map(Entry::place)
                .findFirst()
                .orElse(new Place(0, 0, 0, host, ""));
        // Reverted changes leave the ledger, but a later undo must know that their units have loaded the older ones.
        reversal.expected().stream()
                .filter(machine -> !machine.loaded().isEmpty())
                .map(machine -> new HostRecord(host, machine.change().on(), HostRecord.Moment.LOADED, machine.loaded()))
                .forEach(loaded -> log.tryEmitDurably(new Event.StatesRecorded(log.now(), loaded)));
        Rollback rollback = new Rollback(log, hosts, guards, gate.open(place), reversal, stuckHosts);
        Rollback.Result result = rollback.run(new RestoredHostCheck(log, control, hosts, reversal));
        SequencedMap<String, String> kept = new LinkedHashMap<>(reversal.kept());
        rollback.kept()
                .forEach(subject -> kept.putIfAbsent(
                        subject.text(),
                        subject instanceof Subject.FilePath
                                ? "may hold data that exists nowhere else"
                                : "is still in use"));
        kept.forEach((subject, why) -> log.report(place, "stays: " + subject + " " + why));
        List<Long> revertedAboveKept = rollback.revertedAboveKept().stream()
                .filter(change ->
                        Subjects.of(change).stream().map(Subject::text).noneMatch(reversal.kept()::containsKey))
                .map(Entry::id)
                .toList();
        if (log.ledger().isUndo() && result.failure().isEmpty()) {
            recordKept(host, kept.keySet(), reversal.excluded());
        }
        return new Outcome(result, List.copyOf(kept.keySet()), revertedAboveKept);
    }

    /** The changes to these subjects leave the ledger, but a resumed {@code undo} must still know that it is incomplete. */
    private void recordKept(String host, Set<String> kept, Set<String> excluded) {
        UndoOptions options = log.ledger().undoOptions();
        List<HostRecord.State> subjects = kept.stream()
                .filter(subject -> !excluded.contains(subject) && !options.skips(Subject.parse(subject)))
                // A new directory stays if a skipped file is in it.
                .filter(subject -> options.skip().stream().noneMatch(skipped -> skipped.startsWith(subject + "/")))
                .map(subject -> new HostRecord.State(subject, Map.of()))
                .toList();
        if (!subjects.isEmpty()) {
            log.tryEmitDurably(
                    new Event.StatesRecorded(log.now(), new HostRecord(host, host, HostRecord.Moment.KEPT, subjects)));
        }
    }

    /**
     * After a rollback was refused, restores only the edits that no service has loaded. The services keep running as
     * they are, and no edit is left to take effect at their next restart.
     */
    private Failure restoreUnloaded(String host, RollbackScope scope, Failure refusal) {
        List<Entry> edits = scope.unloadedEdits();
        if (log.ledger().isUndo() || edits.isEmpty() || edits.equals(scope.reverted())) {
            return refusal;
        }
        RollbackScope unloaded = new RollbackScope(
                edits,
                Stream.concat(scope.kept().stream(), scope.reverted().stream().filter(entry -> !edits.contains(entry)))
                        .toList(),
                List.of(),
                Optional.empty());
        return switch (run(host, () -> plan(host, unloaded)).result()) {
            case Rollback.Verified _ ->
                refusal.why(refusal.why() + "; only the edits that no service had loaded were restored");
            case Rollback.Stuck(Failure why) -> Rollback.merge(List.of(refusal, why));
            case Rollback.Refused _ -> refusal;
        };
    }

    private static Failure leftForInspection(List<Entry> open) {
        return Failure.of(Failure.Kind.STUCK, "--no-rollback was given")
                .reason(Withheld.ON_REQUEST)
                .help(list("these changes are in place:", open));
    }

    private static Optional<Failure> pointOfNoReturn(RollbackScope scope) {
        return scope.pointOfNoReturn()
                .filter(_ -> !scope.kept().isEmpty())
                .map(point -> Failure.of(
                                Failure.Kind.STUCK,
                                "the point of no return was passed at \""
                                        + point.place().title() + "\"")
                        .reason(Withheld.POINT_OF_NO_RETURN)
                        .why(
                                "that task cannot be rolled back, and ran while a service was serving with this play's changes")
                        .help(list("these changes stay; `rappel undo` reverts them if that is safe:", scope.kept())));
    }

    private static String list(String heading, List<Entry> entries) {
        return entries.stream().map(entry -> "\n  " + entry.line()).collect(Collectors.joining("", heading, ""));
    }

    private static Optional<Failure> irreversible(List<Entry> entries) {
        List<String> reasons = entries.stream()
                .filter(Entry::isIrrevocablyDone)
                .map(entry -> "\"" + entry.place().title() + "\": " + ((Undo.Impossible) entry.undo()).why())
                .distinct()
                .toList();
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Failure.of(Failure.Kind.STUCK, "some changes cannot be rolled back")
                                .reason(Withheld.IRREVERSIBLE)
                                .why(String.join("; ", reasons))
                                .help(
                                        "everything else was rolled back; check what stays, and fix the cause before you resume"));
    }
}
