package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.guard.Gate;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.LateStarts;
import dev.rappel.engine.undo.Reversal;
import dev.rappel.engine.undo.ReversalStarts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out the {@link Reversal} of one host, for a rollback or an {@code undo}.
 *
 * <ol>
 *   <li>Every guard is asked before anything is restored, so that a refusal leaves the host as it is.
 *   <li>The undo steps run, newest change first. The first that fails stops the rollback, because a service must not
 *       start on partially restored files.
 *   <li>The services that were running are restarted, in the same order, and then the {@link LateStarts}.
 *   <li>The members are awaited, the host is observed again, and it must pass the {@link RestoredHostCheck}.
 * </ol>
 *
 * <p>The end of each phase is journalled for each change, so a rollback that is killed continues where it was.
 */
final class Rollback {

    /** How a rollback has ended. */
    sealed interface Result {
        default Optional<Failure> failure() {
            return switch (this) {
                case Verified _ -> Optional.empty();
                case Refused(Failure why) -> Optional.of(why);
                case Stuck(Failure why) -> Optional.of(why);
            };
        }
    }

    /** The host was observed to be as before, and its members serve. */
    record Verified() implements Result {}

    /** Nothing was touched. */
    record Refused(Failure why) implements Result {}

    /** The host may be partially restored. */
    record Stuck(Failure why) implements Result {}

    private final RunLog log;
    private final RunHosts hosts;
    private final Guards guards;
    private final Gate.Pass pass;
    private final RollbackScope scope;
    private final ReversalStarts starts;
    private final Set<Entry> unrecorded;
    private final List<Entry> alreadyRestored;
    private final Map<List<String>, String> stuckHosts;
    private final List<Entry> changes;

    /** Those of them whose services have not been restarted yet. */
    private final List<Entry> pending;

    private final SequencedMap<Entry, List<AffectedMember>> affected = new LinkedHashMap<>();

    /** The changes whose rollback would take down a member that was down when the guards were first asked. */
    private final Set<Entry> repairs = new HashSet<>();

    private final List<LateStarts> lateStarts;

    /** How often each machine's connection had been lost when the guards last judged the data. */
    private final Map<String, Integer> judgedAt = new HashMap<>();

    private final RollbackVerification verification;
    private boolean touched;

    /** @param stuckHosts for each partition, the host that may still be down because its rollback has failed */
    Rollback(
            RunLog log,
            RunHosts hosts,
            Guards guards,
            Gate.Pass pass,
            Reversal reversal,
            Map<List<String>, String> stuckHosts) {
        this.log = log;
        this.hosts = hosts;
        this.guards = guards;
        this.pass = pass;
        this.scope = reversal.scope();
        this.starts = new ReversalStarts(reversal);
        this.unrecorded = new HashSet<>(reversal.unrecorded());
        this.lateStarts =
                reversal.expected().stream().map(Reversal.Expected::lateStarts).toList();
        this.alreadyRestored = reversal.expected().stream()
                .flatMap(machine -> machine.alreadyRestored().stream())
                .toList();
        this.stuckHosts = stuckHosts;
        this.changes = scope.reverted().stream().filter(Entry::isInEffect).toList();
        this.pending = changes.stream()
                .filter(change -> !change.state().hasReached(State.RESTARTED))
                .collect(Collectors.toCollection(ArrayList::new));
        this.verification = new RollbackVerification(log, hosts, guards, changes);
    }

    /** Returns the subjects that the undo steps have left in place. */
    List<Subject> kept() {
        return verification.kept();
    }

    /** See {@link RollbackVerification#revertedAboveKept}. */
    List<Entry> revertedAboveKept() {
        return verification.revertedAboveKept();
    }

    Result run(RestoredHostCheck check) {
        try (pass) {
            Optional<Entry> guarded = pending.stream().filter(Entry::isGuarded).findFirst();
            return guarded.isPresent() ? revertAlone(guarded.get(), check) : revert(check);
        } catch (Failure failure) {
            return touched || failure.kind() == Failure.Kind.UNREACHABLE ? new Stuck(failure) : new Refused(failure);
        } catch (InterruptedException | RuntimeException | LinkageError e) {
            return interrupted(e);
        }
    }

    static Stuck interrupted(Throwable cause) {
        return new Stuck(Failure.of(Failure.Kind.STUCK, "the rollback was interrupted")
                .why(String.valueOf(cause))
                .cause(cause));
    }

    /** Keeps the other hosts of the partition up, because a module's guard has relied on them. */
    private Result revertAlone(Entry guarded, RestoredHostCheck check) throws Failure, InterruptedException {
        String host = guarded.on();
        List<String> partition = guards.partitionOf(guarded.place().play(), host);
        pass.lockPartition(new Request.ForRollback(guarded, true));
        String stuck = stuckHosts.computeIfAbsent(partition, _ -> host);
        if (!stuck.equals(host)) {
            throw Failure.of(Failure.Kind.STUCK, host + " was not rolled back")
                    .why(stuck + " could not be rolled back, and both hosts must not be down at the same time")
                    .help("recover " + stuck + " first, then check " + host);
        }
        Result result = revert(check);
        if (result instanceof Verified) {
            stuckHosts.remove(partition);
        }
        return result;
    }

    private Result revert(RestoredHostCheck check) throws Failure, InterruptedException {
        checkGuards();
        touched = true;
        restore();
        List<Failure> failures = new ArrayList<>();
        addLateRestarts().ifPresent(failures::add);
        failures.addAll(0, restart());
        if (failures.isEmpty() && !changes.isEmpty()) {
            failures.addAll(awaitMembers());
            if (failures.isEmpty() && changes.stream().anyMatch(Entry::controlsService)) {
                log.emit(new Event.ServicesRestored(
                        log.now(), changes.getLast().place().host()));
            }
        }
        failures.addAll(verification.finish(failures.isEmpty(), unrecorded));
        if (!failures.isEmpty()) {
            return new Stuck(merge(failures));
        }
        if (!changes.isEmpty()) {
            check.verify();
        }
        reached(changes, State.VERIFIED);
        return new Verified();
    }

    /**
     * A service may still be running despite the failure, and its cluster may depend on it if other members have gone
     * down since the first interruption.
     */
    private void checkGuards() throws Failure, InterruptedException {
        requireDataUsable();
        Map<Entry, DisruptedMembers> found = new HashMap<>();
        for (Entry change : pending) {
            Optional<GuardVerdict.Denied> unfit =
                    review(change, starts.beforeRestore(change)).denial();
            if (unfit.isPresent()) {
                throw new Request.ForRollback(change, false).refusal(unfit.get());
            }
            found.put(change, findMembers(change));
        }
        List<AffectedMember> members =
                affected.values().stream().flatMap(List::stream).toList();
        pass.lockClusters(members);
        for (Entry change : pending) {
            boolean asksModule = change.isGuarded() || (change.disrupts() && change.undo() instanceof Undo.Steps);
            pass.check(new Request.ForRollback(change, Objects.requireNonNull(found.get(change)), asksModule));
        }
        if (!members.isEmpty()) {
            requireDataUsable(); // The answer may have changed while the guards waited or transferred leadership.
        }
    }

    private DisruptedMembers findMembers(Entry change) throws Failure, InterruptedException {
        DisruptedMembers members = guards.disruptedByUndo(change);
        affected.put(change, members.guarded());
        if (!members.down().isEmpty()) {
            repairs.add(change);
        }
        return members;
    }

    private List<AffectedMember> membersOf(Entry change) {
        return affected.getOrDefault(change, List.of());
    }

    private boolean hasMembers(Entry change) {
        return !membersOf(change).isEmpty() || repairs.contains(change);
    }

    /** Records members that have come back since the guards were first asked, so that they are awaited. */
    private void interrupting(Entry change, DisruptedMembers members) {
        affected.put(
                change,
                Stream.concat(membersOf(change).stream(), members.guarded().stream())
                        .toList());
    }

    /** Refuses to separate a member from its data. */
    private void requireDataUsable() throws Failure, InterruptedException {
        for (Entry change : scope.checkpointsFor(pending)) {
            // Counted first, so that a boot during the query outdates its answer.
            judgedAt.put(change.on(), hosts.lostConnections(change.on()));
            Optional<GuardVerdict.Denied> denied = guards.refusalToRevert(change);
            if (denied.isPresent()) {
                throw new Request.ForRollback(change, false).refusal(denied.get());
            }
        }
    }

    /**
     * Returns a connection that is no newer than the verdict on the host's data. A host that was lost may have booted a
     * member with the files that are about to be reverted.
     */
    private TaskHostAccess openWithUsableData(Entry change) throws Failure, InterruptedException {
        TaskHostAccess host = hosts.open(change);
        while (judgedAt.getOrDefault(change.on(), Integer.MAX_VALUE) < hosts.lostConnections(change.on())) {
            requireDataUsable();
            host = hosts.open(change);
        }
        return host;
    }

    private StartReview review(Entry change, Optional<UpcomingStart> start) throws Failure, InterruptedException {
        StartReview review = start.isEmpty() ? StartReview.NONE : guards.reviewStart(change, start.get());
        // After a failure the member may be down, and must not wait for a backup.
        if (log.ledger().isUndo() && review.denial().isEmpty()) {
            log.safeguards().take(change.place(), review.safeguards());
        }
        return review;
    }

    private void restore() throws Failure, InterruptedException {
        for (int i = changes.size() - 1; i >= 0; i--) {
            Entry change = changes.get(i);
            if (change.state().hasReached(State.RESTORED)) {
                continue;
            }
            try {
                boolean interrupts = hasMembers(change) && change.restartSteps().isEmpty();
                if (!change.undoSteps().isEmpty() && (interrupts || change.isGuarded())) {
                    // An earlier step may have stopped the member.
                    Request request = interrupts
                            ? new Request.ForRollback(change, guards.disruptedByUndo(change), change.isGuarded())
                            : new Request.ForRollback(change, true);
                    pass.run(request, change.undoSteps(), hosts.open(change), (members, check) -> {
                        interrupting(change, members);
                        run(change, change.undoSteps(), check);
                    });
                } else {
                    run(change, change.undoSteps(), TaskHostAccess.Check.NONE);
                }
                verification.inspect(change);
                if (!change.undoSteps().isEmpty()) {
                    reached(List.of(change), State.RESTORED);
                }
            } catch (Failure failure) {
                throw failure.kind() == Failure.Kind.UNREACHABLE
                        ? failure
                        : failure.help((failure.help() + "\n" + manualHelp(i)).strip());
            }
        }
    }

    /** Returns a failure instead of throwing it, because the services that are down must still be started. */
    private Optional<Failure> addLateRestarts() throws Failure, InterruptedException {
        try {
            for (LateStarts machine : lateStarts) {
                for (Entry restart : RunHosts.retryOnce(() -> machine.restartsBesides(scope.reverted()))) {
                    if (log.ledger().isUndo()) {
                        throw Failure.of(
                                        Failure.Kind.STUCK,
                                        restart.acts().getFirst().subject() + " has started during the undo")
                                .why(
                                        "it may run files that have been reverted since, and its restart is not in the plan")
                                .help("resume the undo to plan that restart");
                    }
                    unrecorded.add(restart);
                    pending.addFirst(restart);
                    var _ = findMembers(restart);
                }
            }
            return Optional.empty();
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return Optional.of(failure);
        }
    }

    /** One service that fails to start does not prevent the others from starting. */
    private List<Failure> restart() throws Failure, InterruptedException {
        List<Failure> failures = new ArrayList<>();
        for (Entry change : pending.reversed()) {
            List<String> findings = List.of();
            try {
                if (!change.restartSteps().isEmpty()) {
                    findings = requireStartable(change).notices().all().stream()
                            .map(Notice::line)
                            .toList();
                    if (unrecorded.contains(change)) { // The result lists only the acts of tasks.
                        change.acts().forEach(act -> log.progress(change.place(), act.line()));
                    }
                    restart(change, change.restartSteps());
                    reached(List.of(change), State.RESTARTED);
                }
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                Failure described = failure.is(Request.Reason.NOT_ALLOWED) ? failure : withUnitState(failure, change);
                failures.add(described.help((String.join("\n", findings) + "\n" + described.help()).strip()));
            }
        }
        return failures;
    }

    /** systemctl says only that a job has failed. The unit's log has the reason. */
    private Failure withUnitState(Failure failure, Entry change) throws InterruptedException {
        try {
            return UnitStatus.query(hosts.open(change), Subjects.units(change)).values().stream()
                    .filter(status -> !status.isActive())
                    .findFirst()
                    .map(status -> failure.why(
                                    "the files are restored, but " + status.unit() + " is down: " + failure.why())
                            .help("see its log on %s: journalctl -u %s".formatted(change.on(), status.unit()))
                            .evidence(Stream.concat(failure.evidence().stream(), status.failure("").evidence().stream())
                                    .toList()))
                    .orElse(failure);
        } catch (Failure unknown) {
            return failure;
        }
    }

    /** The first check could not predict every restored file, such as a binary or one with a secret. */
    private StartReview requireStartable(Entry change) throws Failure, InterruptedException {
        StartReview review = review(change, starts.afterRestore(change));
        Optional<GuardVerdict.Denied> unfit = review.denial();
        if (unfit.isPresent()) {
            throw Failure.of(Failure.Kind.STUCK, "the restored files were not loaded on " + change.on())
                    .reason(Request.Reason.NOT_ALLOWED)
                    .why(unfit.get().why())
                    .help(unfit.get().help());
        }
        log.notices().show(change.place(), review.notices().on(change.on()));
        return review;
    }

    private void restart(Entry change, List<Step> steps) throws Failure, InterruptedException {
        // With the restored files, the start may interrupt members that the first check has not found.
        List<Step> waits = guards.waitsAfterStart(change);
        if (!hasMembers(change) && waits.isEmpty()) {
            run(change, steps, TaskHostAccess.Check.NONE);
            return;
        }
        pass.run(
                new Request.ForRollback(change, guards.disruptedByUndo(change), false),
                steps,
                hosts.open(change),
                (members, check) -> {
                    interrupting(change, members);
                    log.beforeInterruption(change.on());
                    if (membersOf(change).stream()
                            .anyMatch(member -> member.member().handoverRewritesConfig())) {
                        verification.requireStillRestored(alreadyRestored);
                    }
                    run(change, steps, check);
                    run(change, waits, TaskHostAccess.Check.NONE);
                });
    }

    /** Steps are idempotent, so each is retried once after a lost connection. */
    private void run(Entry change, List<Step> steps, TaskHostAccess.Check check) throws Failure, InterruptedException {
        for (Step step : steps) {
            log.tryEmitDurably(new Event.UndoStepStarted(
                    log.now(), change.place(), step, OptionalLong.of(unrecorded.contains(change) ? -1 : change.id())));
            // Connecting has its own retries, which must not be doubled.
            HostAccess _ = hosts.open(change);
            try (HostAliases.Hold _ = hosts.hold(change.on())) {
                verification.note(
                        change,
                        RunHosts.retryOnce(() -> verification.run(
                                change, step, openWithUsableData(change).checkedBy(check))));
            }
        }
    }

    private void reached(List<Entry> reverted, State phase) {
        log.tryEmitDurably(new Event.UndoProgressed(
                log.now(),
                reverted.stream()
                        .filter(change -> !unrecorded.contains(change))
                        .map(Entry::id)
                        .toList(),
                phase));
    }

    /** Waits for the interrupted members. Returns a failure for each that ran before the changes and is not serving. */
    private List<Failure> awaitMembers() throws Failure, InterruptedException {
        List<Interruption.Member> asked = new ArrayList<>();
        for (Entry change : pending) {
            for (AffectedMember member : membersOf(change)) {
                if (asked.stream().noneMatch(member.identity()::isSame)) {
                    asked.add(member.identity());
                    boolean _ =
                            guards.awaitBack(change.place(), member); // It is stopped if the changes had started it.
                }
            }
        }
        asked.clear(); // A member that was found during the rollback may have been too broken for its guard to query.
        List<Failure> failures = new ArrayList<>();
        for (Entry change : Stream.of(scope.reverted(), scope.irreversible(), pending)
                .flatMap(List::stream)
                .toList()) {
            for (Interruption interruption : change.interruptions()) {
                if (interruption.ranBefore() && asked.stream().noneMatch(interruption.member()::isSame)) {
                    asked.add(interruption.member());
                    if (!guards.awaitBack(change.place(), change, interruption)) {
                        failures.add(stillDown(interruption.member()));
                    }
                }
            }
        }
        return failures;
    }

    private static Failure stillDown(Interruption.Member member) {
        return Failure.of(Failure.Kind.STUCK, member.service() + " is still down on " + member.host())
                .why("the rollback steps completed, but none of them started the service")
                .help("start " + member.unit() + " on " + member.host() + "; if it does not start, check its log");
    }

    /** Returns help that lists the changes left to roll back manually. */
    private String manualHelp(int stuck) {
        StringBuilder help = new StringBuilder("check ");
        help.append(changes.get(stuck).on()).append(" manually; not rolled back:");
        changes.subList(0, stuck + 1)
                .reversed()
                .forEach(change -> help.append("\n  ").append(change.line()));
        if (touched
                && changes.stream().anyMatch(change -> !change.restartSteps().isEmpty())) {
            help.append("\npreviously running services were not restarted because they may depend on these changes");
        }
        return help.toString();
    }

    /** Merges failures into the first one. */
    static Failure merge(List<Failure> failures) {
        Failure first = failures.getFirst();
        return first.why(Stream.concat(
                                Stream.of(first.why()),
                                failures.stream().skip(1).map(Failure::getMessage))
                        .filter(why -> !why.isEmpty())
                        .collect(Collectors.joining("; ")))
                .evidence(failures.stream()
                        .flatMap(failure -> failure.evidence().stream())
                        .toList());
    }
}
