package dev.rappel.engine.run.rollback;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.Reversal;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.guard.DisruptionMutex;
import dev.rappel.engine.run.guard.RecordedChange;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reverts changes of one host, for a rollback or an {@code undo}.
 *
 * <ol>
 *   <li>Every guard is asked before anything is restored, so that a refusal leaves the host as it is.
 *   <li>The undo steps run, newest change first. The first that fails stops the rollback, because a service must not
 *       start on partially restored files.
 *   <li>The follow-up steps run in the same order, and restart the services that were running.
 *   <li>The members are awaited and the host is observed again.
 * </ol>
 *
 * <p>The end of each phase is journalled for each change, so a rollback that is killed continues where it was.
 */
final class Rollback {

    /** How a rollback has ended. */
    sealed interface Result {}

    /** The host was observed to be as before, and its members serve. */
    record Verified() implements Result {}

    /** Nothing was touched. */
    record Refused(Failure why) implements Result {}

    /** The host may be partially restored. */
    record Stuck(Failure why) implements Result {}

    /** A module guard's approval to revert a change. */
    private record GuardApproval(RecordedChange guarded, GuardVerdictExpiry expiry) {}

    private final RunLog log;
    private final RunGuards runGuards;
    private final RollbackJournal journal;
    private final RollbackScope scope;
    private final List<RecordedChange> changes;
    private final RollbackGuard services;
    private final RollbackVerification verification;
    private Optional<GuardApproval> initialApproval = Optional.empty();
    private boolean touched;

    /** @param entries those of the scope's changes to revert, oldest first */
    Rollback(RunLog log, RunGuards runGuards, RollbackJournal journal, RollbackScope scope, List<Entry> entries) {
        this.log = log;
        this.runGuards = runGuards;
        this.journal = journal;
        this.services = new RollbackGuard(log, runGuards);
        this.scope = scope;
        this.changes = entries.stream()
                .filter(Entry::isInEffect)
                .map(entry -> runGuards.change(entry))
                .toList();
        this.verification = new RollbackVerification(log, changes);
    }

    Result run() {
        try (services) {
            return exclusively();
        } catch (Failure failure) {
            return touched || failure.kind() == Failure.Kind.UNREACHABLE ? new Stuck(failure) : new Refused(failure);
        } catch (InterruptedException | RuntimeException | LinkageError e) {
            return new Stuck(Failure.of(Failure.Kind.STUCK, "the rollback was interrupted")
                    .why(String.valueOf(e))
                    .cause(e));
        }
    }

    /** Holds the partition's lock if any of the changes needed a module's guard. */
    private Result exclusively() throws Failure, InterruptedException {
        Optional<RecordedChange> guarded =
                pending().filter(change -> change.entry().isGuarded()).findFirst();
        if (guarded.isEmpty()) {
            return revert();
        }
        String on = guarded.get().entry().on();
        try (DisruptionMutex.Held lock = runGuards
                .mutex()
                .acquire(
                        guarded.get().guards().partitions().partitionOf(on), on, what -> report(guarded.get(), what))) {
            lock.checkNoOtherHostStuck();
            boolean succeeded = false;
            try {
                initialApproval = Optional.of(requestApproval(guarded.get(), 1));
                Result result = revert();
                succeeded = result instanceof Verified;
                return result;
            } finally {
                if (!succeeded) {
                    lock.markStuck();
                }
            }
        }
    }

    private Stream<RecordedChange> pending() {
        return changes.stream().filter(change -> !change.entry().reversal().hasReached(Reversal.RESTARTED));
    }

    private Result revert() throws Failure, InterruptedException {
        checkGuards();
        touched = true;
        restore();
        List<Failure> failures = restart();
        if (failures.isEmpty() && !changes.isEmpty()) {
            failures.addAll(services.awaitMembers(scope));
        }
        failures.addAll(verification.finish(failures.isEmpty()));
        if (!failures.isEmpty()) {
            return new Stuck(merge(failures));
        }
        journal.reached(changes, Reversal.VERIFIED);
        return new Verified();
    }

    private void checkGuards() throws Failure, InterruptedException {
        List<RecordedChange> pending = pending().toList();
        List<Entry> entries = pending.stream().map(RecordedChange::entry).toList();
        for (RecordedChange change : pending) {
            Optional<String> unrecorded = RollbackScope.whyUnrecorded(change.entry(), scope.reverted());
            if (unrecorded.isPresent()) {
                throw Failure.of(
                                Failure.Kind.STUCK,
                                "cannot restore " + change.entry().line())
                        .why(unrecorded.get())
                        .help(manualHelp(changes.size() - 1));
            }
        }
        requireDataUsable(entries);
        if (services.checkAll(pending)) {
            // The answer may have changed while the guards waited or transferred leadership.
            requireDataUsable(entries);
        }
        for (RecordedChange change : pending) {
            if (initialApproval
                            .filter(approval -> approval.guarded().equals(change))
                            .isEmpty()
                    && change.entry().disrupts()
                    && change.entry().undo() instanceof Undo.Steps
                    && change.guardUndo(change.host()) instanceof GuardVerdict.Denied denied) {
                throw RollbackGuard.refusal(change, denied);
            }
        }
    }

    /** Refuses to separate a member from its data. */
    private void requireDataUsable(List<Entry> entries) throws Failure, InterruptedException {
        for (Entry entry : scope.checkpointsFor(entries)) {
            RecordedChange change = runGuards.change(entry);
            Optional<GuardVerdict.Denied> denied = change.guards()
                    .finder()
                    .refusalToRevert(entry.intent().checkpoint().orElseThrow(), change.host(), change.settings());
            if (denied.isPresent()) {
                throw RollbackGuard.refusal(change, denied.get());
            }
        }
    }

    /**
     * Checks whether the host may be interrupted again. Its service may still be running despite the failure, and the
     * cluster may depend on it if other members have gone down since the first interruption.
     */
    private GuardApproval requestApproval(RecordedChange guarded, int attempt) throws Failure, InterruptedException {
        TaskHostAccess host = guarded.host();
        GuardVerdictExpiry expiry =
                GuardVerdictExpiry.from(host, attempt, guarded.entry().undoSteps());
        if (guarded.guardUndo(host) instanceof GuardVerdict.Denied denied) {
            throw RollbackGuard.refusal(guarded, denied);
        }
        return new GuardApproval(guarded, expiry);
    }

    private void restore() throws Failure, InterruptedException {
        for (int i = changes.size() - 1; i >= 0; i--) {
            RecordedChange change = changes.get(i);
            Entry entry = change.entry();
            if (entry.reversal().hasReached(Reversal.RESTORED)) {
                continue;
            }
            try {
                boolean interrupts =
                        services.covers(change) && entry.followUpSteps().isEmpty();
                if (entry.isGuarded()) {
                    Optional<GuardApproval> first = initialApproval.filter(
                            approval -> approval.guarded().equals(change));
                    whileAllowed(change, entry.undoSteps(), attempt -> {
                        GuardApproval approval =
                                attempt == 1 && first.isPresent() ? first.get() : requestApproval(change, attempt);
                        if (interrupts) {
                            services.check(change);
                        }
                        return approval.expiry();
                    });
                } else {
                    run(change, entry.undoSteps(), interrupts);
                }
                verification.inspect(change);
                if (!entry.undoSteps().isEmpty()) {
                    journal.reached(List.of(change), Reversal.RESTORED);
                }
            } catch (Failure failure) {
                throw failure.kind() == Failure.Kind.UNREACHABLE
                        ? failure
                        : failure.help((failure.help() + "\n" + manualHelp(i)).strip());
            }
        }
    }

    /** Runs the follow-up steps. One service that fails to start does not prevent the others from starting. */
    private List<Failure> restart() throws Failure, InterruptedException {
        List<Failure> failures = new ArrayList<>();
        for (RecordedChange change : pending().toList().reversed()) {
            List<Step> steps = change.entry().followUpSteps();
            try {
                if (!steps.isEmpty()) {
                    run(change, steps, services.covers(change));
                    journal.reached(List.of(change), Reversal.RESTARTED);
                }
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                failures.add(failure);
            }
        }
        return failures;
    }

    /** Runs steps, checking the service guards first if the steps interrupt a member. */
    private void run(RecordedChange change, List<Step> steps, boolean interrupts) throws Failure, InterruptedException {
        if (!interrupts) {
            for (Step step : steps) {
                run(change, step, Optional.empty());
            }
            return;
        }
        whileAllowed(change, steps, attempt -> {
            GuardVerdictExpiry expiry = GuardVerdictExpiry.from(change.host(), attempt, steps);
            services.check(change);
            if (services.rewritesConfig(change) && steps.equals(change.entry().followUpSteps())) {
                verification.requireStillRestored();
            }
            return expiry;
        });
    }

    /** Runs steps right after a guard check, and repeats the check if its verdict expires first. */
    private void whileAllowed(RecordedChange change, List<Step> steps, GuardVerdictExpiry.Request request)
            throws Failure, InterruptedException {
        GuardVerdictExpiry.runWhenAllowed(
                "rolling back " + change.entry().on(), what -> report(change, what), request, expiry -> {
                    for (Step step : steps) {
                        run(change, step, Optional.of(expiry));
                    }
                });
    }

    /** Runs a step. Steps are idempotent, so it is retried once after a lost connection. */
    private void run(RecordedChange change, Step step, Optional<GuardVerdictExpiry> expiry)
            throws Failure, InterruptedException {
        journal.write(new Event.UndoStepStarted(
                log.now(), change.place(), step, OptionalLong.of(change.entry().id())));
        // Outside the try block: connecting has its own retries.
        TaskHostAccess host = change.host();
        ScriptResult reply;
        try (HostAliases.Hold _ = runGuards.machines().take(change.entry().on())) {
            reply = change.run(allowed(host, expiry), step);
        } catch (Failure lost) {
            if (lost.kind() != Failure.Kind.UNREACHABLE) {
                throw lost;
            }
            reply = change.run(allowed(change.host(), expiry), step);
        }
        verification.note(change, UndoInspection.findings(reply));
    }

    private static HostAccess allowed(TaskHostAccess host, Optional<GuardVerdictExpiry> expiry) {
        return expiry.map(host::allowed).orElse(host);
    }

    private void report(RecordedChange change, String what) {
        log.progress(change.place(), what);
    }

    /** Returns help that lists the changes left to roll back manually. */
    private String manualHelp(int stuck) {
        StringBuilder help = new StringBuilder("check ");
        help.append(changes.get(stuck).entry().on()).append(" manually; not rolled back:");
        changes.subList(0, stuck + 1)
                .reversed()
                .forEach(change -> help.append("\n  ").append(change.entry().line()));
        if (touched
                && changes.stream()
                        .anyMatch(change -> !change.entry().followUpSteps().isEmpty())) {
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
