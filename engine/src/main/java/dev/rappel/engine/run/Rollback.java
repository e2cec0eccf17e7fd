package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rolls back a host's changes. The undo steps of all changes run first, newest change first. Their follow-up steps
 * then run in the same order and restart the services that were running. The host is verified last, so that
 * verification never delays a service, and because some checks need the service.
 *
 * <p>The rollback stops at the first undo step that fails, because later steps may depend on it. For example, a
 * service must not start on partially restored files.
 */
final class Rollback {
    private static final int MAX_EVIDENCE_LINES = 12;

    private final RunContext context;
    private final HostPartitions partitions;
    private final RollbackGuard services = new RollbackGuard();
    private Optional<Failure> journalFailure = Optional.empty();
    private Optional<GuardApproval> initialApproval = Optional.empty();

    Rollback(RunContext context, HostPartitions partitions) {
        this.context = context;
        this.partitions = partitions;
    }

    /**
     * Rolls a host back.
     *
     * @param partly whether earlier changes are kept
     * @return why the rollback failed; empty if the host was restored
     */
    Optional<Failure> undo(String host, List<StartedChange> changes, boolean partly) {
        TimeSource.Stopwatch watch = context.time().stopwatch();
        int acts = changes.stream().mapToInt(b -> b.acts().size()).sum();
        keep(new Event.UndoStarted(context.now(), host, acts));
        Optional<Failure> stuck;
        try {
            stuck = undoExclusively(changes)
                    .map(f -> context.settings().secrets().mask(f));
        } catch (Failure failure) {
            stuck = Optional.of(context.settings().secrets().mask(failure));
        } catch (InterruptedException | RuntimeException e) {
            stuck = Optional.of(Failure.of(Failure.Kind.STUCK, "the rollback was interrupted")
                    .why(String.valueOf(e))
                    .cause(e));
        }
        journalFailure.ifPresent(why -> reportFailure(changes.getLast(), why));
        List<String> left = changes.stream()
                .filter(b -> b.hasFailed() && b.undo() instanceof Undo.Impossible)
                .map(b -> b.place().title())
                .distinct()
                .toList();
        context.emit(new Event.UndoEnded(context.now(), host, stuck, left, partly, watch.elapsed()));
        return stuck;
    }

    /** Rolls back, holding the partition's lock if any of the changes needed a guard. */
    private Optional<Failure> undoExclusively(List<StartedChange> changes) throws Failure, InterruptedException {
        Optional<StartedChange> guarded =
                changes.stream().filter(StartedChange::isGuarded).findFirst();
        if (guarded.isEmpty()) {
            return all(changes);
        }
        String on = guarded.get().on();
        try (DisruptionMutex.Held lock = context.disruptionLocks()
                .acquire(partitions.partitionOf(on), on, what -> reportProgress(guarded.get(), what))) {
            lock.checkNoOtherHostStuck();
            boolean succeeded = false;
            try {
                // Check before undoing anything, so that a denial cannot leave a partial rollback.
                initialApproval = Optional.of(requestApproval(guarded.get(), 1));
                Optional<Failure> stuck = all(changes);
                succeeded = stuck.isEmpty();
                return stuck;
            } finally {
                if (!succeeded) {
                    lock.markStuck();
                }
            }
        }
    }

    /**
     * Checks whether the host may be interrupted again for the rollback. Its service may still be running despite the
     * failure, and the cluster may depend on it if other members have gone down since the first interruption.
     *
     * @throws Failure of kind STUCK if the guard denies the interruption
     */
    private GuardApproval requestApproval(StartedChange guarded, int attempt) throws Failure, InterruptedException {
        TaskHostAccess host = host(guarded);
        GuardVerdictExpiry answer = GuardVerdictExpiry.from(host, attempt, steps(guarded));
        if (guarded.guardUndo(host) instanceof GuardVerdict.Denied denied) {
            throw RollbackGuard.refusal(guarded, denied);
        }
        return new GuardApproval(guarded, answer);
    }

    /** A guard's approval to undo a change. */
    private record GuardApproval(StartedChange guarded, GuardVerdictExpiry expiry) {}

    private static List<Step> steps(StartedChange change) {
        return change.undo() instanceof Undo.Steps(var steps, var _, var _) ? steps : List.of();
    }

    private Optional<Failure> all(List<StartedChange> changes) throws Failure, InterruptedException {
        try (services) {
            services.checkAll(changes);
            checkModuleGuards(changes);
            steps(changes);
            List<Failure> failures = runFollowUps(changes);
            if (failures.isEmpty()) {
                failures.addAll(services.awaitMembers(changes));
            }
            failures.addAll(new RollbackVerification(changes, failures.isEmpty()).all());
            return merge(failures);
        }
    }

    /**
     * Lets the module of each disruptive change refuse the rollback before anything is undone. This follows the service
     * guards, because the answer may change while they wait or transfer leadership.
     */
    private void checkModuleGuards(List<StartedChange> changes) throws Failure, InterruptedException {
        for (StartedChange change : changes) {
            boolean approved = initialApproval
                    .filter(approval -> approval.guarded().equals(change))
                    .isPresent();
            if (!approved
                    && change.disrupts()
                    && change.undo() instanceof Undo.Steps
                    && change.guardUndo(host(change)) instanceof GuardVerdict.Denied denied) {
                throw RollbackGuard.refusal(change, denied);
            }
        }
    }

    /** Writes an event to the journal on a best-effort basis, because a full disk must not prevent the rollback. */
    private void keep(Event event) {
        Optional<Failure> failure = context.log().tryEmitDurably(event);
        journalFailure = journalFailure.or(() -> failure);
    }

    private void reportFailure(StartedChange last, Failure why) {
        context.emit(new Event.Message(
                context.now(),
                last.place(),
                "this rollback could not be recorded in the journal: " + why.getMessage(),
                0));
    }

    private void reportProgress(StartedChange change, String what) {
        context.emit(new Event.Progress(context.now(), change.place(), what));
    }

    private void steps(List<StartedChange> changes) throws Failure, InterruptedException {
        for (int i = changes.size() - 1; i >= 0; i--) {
            StartedChange change = changes.get(i);
            try {
                if (change.isGuarded()) {
                    undoGuarded(change);
                } else {
                    runStep(change, steps(change), services.covers(change) && !change.hasFollowUpSteps());
                }
            } catch (Failure failure) {
                throw failure.kind() == Failure.Kind.UNREACHABLE
                        ? failure
                        : failure.help((failure.help() + "\n" + manualHelp(changes, i)).strip());
            }
        }
    }

    /** Rolls back a change that required approval from its module's guard. */
    private void undoGuarded(StartedChange change) throws Failure, InterruptedException {
        Optional<GuardApproval> first = initialApproval.filter(f -> f.guarded().equals(change));
        whileAllowed(
                change,
                steps(change),
                attempt -> attempt == 1 && first.isPresent()
                        ? first.get().expiry()
                        : requestApproval(change, attempt).expiry());
    }

    /** Runs steps, checking the service guards first if the steps interrupt a member. */
    private void runStep(StartedChange change, List<Step> steps, boolean interrupts)
            throws Failure, InterruptedException {
        if (!interrupts) {
            for (Step step : steps) {
                runStep(change, step, Optional.empty());
            }
            return;
        }
        whileAllowed(change, steps, attempt -> {
            GuardVerdictExpiry answer = GuardVerdictExpiry.from(host(change), attempt, steps);
            services.check(change);
            return answer;
        });
    }

    /** Runs a guard check; attempts are numbered from 1. */
    @FunctionalInterface
    private interface Permission {
        GuardVerdictExpiry requestApproval(int attempt) throws Failure, InterruptedException;
    }

    /** Runs steps right after a guard check, and repeats the check if its verdict expires first. */
    private void whileAllowed(StartedChange change, List<Step> steps, Permission permission)
            throws Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            GuardVerdictExpiry answer = permission.requestApproval(attempt);
            try {
                for (Step step : steps) {
                    runStep(change, step, Optional.of(answer));
                }
                return;
            } catch (Failure failure) {
                if (!answer.isExpired()) {
                    throw failure;
                }
                if (attempt == GuardVerdictExpiry.MAX_ATTEMPTS) {
                    throw answer.tooSlow("rolling back " + change.on());
                }
                reportProgress(change, answer.retryMessage());
            }
        }
    }

    /** Returns help that lists the changes left to roll back manually. */
    private static String manualHelp(List<StartedChange> changes, int stuck) {
        StringBuilder help = new StringBuilder("check ");
        help.append(changes.get(stuck).on()).append(" manually; not rolled back:");
        changes.subList(0, stuck + 1)
                .reversed()
                .forEach(b -> help.append("\n  ").append(b.line()));
        if (changes.stream().anyMatch(StartedChange::hasFollowUpSteps)) {
            help.append("\npreviously running services were not restarted because they may depend on these changes");
        }
        return help.toString();
    }

    /**
     * Runs the follow-up steps. One service that fails to start does not prevent the others from
     * starting.
     */
    private List<Failure> runFollowUps(List<StartedChange> changes) throws Failure, InterruptedException {
        List<Failure> failed = new ArrayList<>();
        for (StartedChange change : changes.reversed()) {
            if (change.undo() instanceof Undo.Steps(var _, var then, var _)) {
                try {
                    runStep(change, then, services.covers(change) && !change.isGuarded());
                } catch (Failure failure) {
                    if (failure.kind() == Failure.Kind.UNREACHABLE) {
                        throw failure;
                    }
                    failed.add(failure);
                }
            }
        }
        return failed;
    }

    /** Merges failures into the first one. */
    private static Optional<Failure> merge(List<Failure> failures) {
        if (failures.size() < 2) {
            return failures.stream().findFirst();
        }
        Failure first = failures.getFirst();
        List<String> why = new ArrayList<>();
        why.add(first.why());
        failures.stream().skip(1).map(Failure::getMessage).forEach(why::add);
        return Optional.of(first.why(
                        String.join("; ", why.stream().filter(w -> !w.isEmpty()).toList()))
                .evidence(failures.stream().flatMap(f -> f.evidence().stream()).toList()));
    }

    /** Runs a step. Steps are idempotent, so it is retried once after a lost connection. */
    private void runStep(StartedChange change, Step step, Optional<GuardVerdictExpiry> answer)
            throws Failure, InterruptedException {
        keep(new Event.UndoStepStarted(context.now(), change.place(), step));
        // Outside the try block: connecting has its own retries.
        TaskHostAccess host = host(change);
        try (HostAliases.Hold _ = context.machines().take(change.on())) {
            runStep(allowed(host, answer), change, step);
        } catch (Failure lost) {
            if (lost.kind() != Failure.Kind.UNREACHABLE) {
                throw lost;
            }
            runStep(allowed(host(change), answer), change, step);
        }
    }

    private static HostAccess allowed(TaskHostAccess host, Optional<GuardVerdictExpiry> answer) {
        return answer.map(host::allowed).orElse(host);
    }

    private TaskHostAccess host(StartedChange change) throws Failure, InterruptedException {
        return TaskHostAccess.hosts(context, partitions, change.place(), change.on(), change.privileges());
    }

    /** Runs one rollback step. */
    static void runStep(HostAccess host, StartedChange change, Step step) throws Failure, InterruptedException {
        ScriptResult reply = StepRunner.run(host, step);
        if (!reply.ok()) {
            List<String> lines =
                    Stream.concat(reply.out().lines(), reply.err().lines()).toList();
            throw Failure.of(
                            Failure.Kind.STUCK,
                            "rolling back \"" + change.place().title() + "\" failed")
                    .why(change.undoFailure(reply))
                    .evidence(lines.subList(Math.max(0, lines.size() - MAX_EVIDENCE_LINES), lines.size()));
        }
    }
}
