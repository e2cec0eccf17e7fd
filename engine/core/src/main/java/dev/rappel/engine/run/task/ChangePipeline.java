package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.registry.Plugin;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.approval.Approvals;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.guard.CommandTurn;
import dev.rappel.engine.run.guard.Gate;
import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.guard.Wait;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The one path of a change. {@link #apply} lists its steps.
 *
 * <p>A step that throws an {@link AttemptFailure} says what the task's keywords may still do. After any other failure
 * they may do nothing.
 */
public final class ChangePipeline {
    private final RunHosts hosts;
    private final Approvals approvals;
    private final Gate gate;
    private final ChangeJournal journal;
    private final ActRunner runner;
    private final Verification verification;

    /** Keeps tasks that several hosts delegate to one from changing the same subject concurrently. */
    private final Map<List<String>, Lock> subjects = new ConcurrentHashMap<>();

    public ChangePipeline(
            RunHosts hosts,
            Approvals approvals,
            Gate gate,
            ChangeJournal journal,
            ActRunner runner,
            Verification verification) {
        this.hosts = hosts;
        this.approvals = approvals;
        this.gate = gate;
        this.journal = journal;
        this.runner = runner;
        this.verification = verification;
    }

    private <A extends Record, S> TaskResult apply(Attempt<A, S> attempt, BatchQueue queue, List<Lock> locks)
            throws Failure, AttemptFailure, InterruptedException {
        // Asked before the host is observed, and again once the acts are known. Even a task with nothing to do may have
        // to follow the handover: its edit from an earlier run may be waiting for a restart, and a later handover would
        // overwrite that edit after the task has passed.
        Optional<Wait> handover = queue.handoverWait(attempt, List.of());
        if (handover.isPresent()) {
            return new TaskResult.Deferred(handover.get());
        }
        ResumeDecision<S> decision = reading(() -> hosts.decide(attempt));
        if (decision instanceof ResumeDecision.Replay<S> replay) {
            return new TaskResult.Replayed(replay.outcome());
        } else if (decision instanceof ResumeDecision.Confirm<S> confirm) {
            return verification.confirm(attempt, confirm.state());
        } else if (decision instanceof ResumeDecision.Continue<S> cutOff) {
            attempt.continueFrom(cutOff.point());
        }

        S before = reading(() -> hosts.observeInterruptibly(attempt, attempt.call()));
        Change<S> difference = reading(() -> hosts.diff(attempt, before));
        if (!(difference instanceof Change.Some<S> needed)) {
            return verification.withoutActs(attempt, before, difference);
        }
        handover = queue.handoverWait(attempt, needed.acts());
        if (handover.isPresent()) {
            return new TaskResult.Deferred(handover.get());
        } else if (lockSubject(attempt, needed.acts(), locks)) {
            return apply(attempt, queue, locks);
        }
        approvals.require(attempt.place(), attempt.ready(), needed.acts());
        approvals.requireAccepted(attempt, attempt.notices(before));
        if (queue.needsHook(attempt, needed.acts())) {
            return new TaskResult.Deferred(new Wait.ForBeforeHook());
        }

        try (CommandTurn turn = gate.newCommandTurn(attempt, queue);
                Gate.Pass pass = gate.open(attempt)) {
            Optional<List<Request.ForAct>> admitted =
                    runner.prepare(() -> gate.admit(attempt, needed.acts(), turn, queue));
            if (admitted.isEmpty()) {
                return new TaskResult.Deferred(new Wait.ForWave());
            }
            journal.changeStarted(attempt, before, needed, admitted.get());
            for (Request.ForAct act : admitted.get()) {
                TimeSource.Stopwatch watch = runner.begin();
                try {
                    // Connect first: a verdict would be stale after waiting for a reconnect.
                    TaskHostAccess host = runner.connect(act, admitted.get());
                    pass.run(
                            act,
                            host,
                            (members, check) -> { // reserves the clusters, finds the members, and asks the guards
                                runner.checkStop();
                                Request.ForAct allowed = act.with(members);
                                journal.actStarted(allowed, pass.isExclusive(), turn.members());
                                runner.perform(allowed, turn, host.checkedBy(check));
                            });
                    runner.awaitEffect(act);
                } catch (Failure failure) {
                    runner.recover(act, turn.members(), failure);
                    pass.distrustReturn();
                }
                journal.actEnded(act, admitted.get(), watch.elapsed());
                pass.awaitMembers(act);
            }
            return verification.afterActs(attempt, before, needed);
        }
    }

    /** Makes one attempt, with exclusive use of the machine. A pause or a probe must not block its other names. */
    TaskResult attempt(Attempt<?, ?> attempt, BatchQueue queue) throws InterruptedException {
        List<Lock> locks = new ArrayList<>();
        try (HostAliases.Hold _ = attempt.ready().mayChangeHost() ? hosts.hold(attempt.on()) : () -> {}) {
            requireReachable(attempt);
            return apply(attempt, queue, locks);
        } catch (AttemptFailure failure) {
            return failure.result();
        } catch (Failure failure) {
            return new TaskResult.Failed(failure, Recourse.NONE);
        } catch (RuntimeException | LinkageError bug) {
            // A bug in a module must not prevent the rollback of its changes.
            String culprit =
                    Plugin.blame(bug).orElse("module " + attempt.task().module().name());
            return new TaskResult.Failed(
                    Failure.of(Failure.Kind.FAILED, "internal error in " + culprit)
                            .why(String.valueOf(bug))
                            .help("please report this bug and attach the log of this run")
                            .cause(bug),
                    Recourse.NONE);
        } finally {
            locks.forEach(Lock::unlock);
        }
    }

    /** See {@link Verification#afterTask}. */
    void finish(Entry cutOff) throws Failure, InterruptedException {
        verification.afterTask(cutOff);
    }

    /** For {@code ignore_unreachable}: a command has no observation, so it would be refused before any connection. */
    private void requireReachable(Attempt<?, ?> attempt) throws Failure, InterruptedException {
        if (attempt.task().results().ignoreUnreachable().isEmpty()
                || !attempt.ready().mayChangeHost()
                || attempt.ready().history().hasEnded()) {
            return;
        }
        try {
            var _ = hosts.open(attempt);
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
    }

    private static <T> T reading(RunControl.Wait<T, Failure> step) throws AttemptFailure, InterruptedException {
        try {
            return step.end();
        } catch (Failure failure) {
            throw new AttemptFailure(
                    failure,
                    switch (failure.kind()) {
                        case FAILED -> Recourse.RETRY_OR_TOLERATE;
                        case UNREACHABLE -> Recourse.NONE;
                        default -> Recourse.RETRY;
                    });
        }
    }

    /**
     * Locks the subject if tasks of other hosts may be changing it too. Arbitrary commands can run for a long time, so
     * they are serialized only if they create, remove or interrupt something.
     *
     * @return whether it has taken the lock now, so that the host must be observed again
     */
    private boolean lockSubject(Attempt<?, ?> attempt, List<Act> acts, List<Lock> locks) throws InterruptedException {
        Act first = acts.getFirst();
        if (!locks.isEmpty()
                || !attempt.isShared()
                || !first.kind().changes()
                || (first.kind() == Act.Kind.CHANGE && attempt.ready().changesAnything(acts))) {
            return false;
        }
        Lock lock = subjects.computeIfAbsent(List.of(attempt.on(), first.place()), _ -> new ReentrantLock(true));
        lock.lockInterruptibly();
        return locks.add(lock);
    }
}
