package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.run.approval.HostPrecheck;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.ConfigRewrites;
import dev.rappel.engine.run.guard.GuardCheck;
import dev.rappel.engine.run.guard.TaskGuards;
import dev.rappel.engine.run.state.AttemptResult.Recourse;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Moves the leadership away from a {@link RewritingMember} before its host is changed, because a handover between an
 * edit and its restart would revert the edit. For the same reason the host first waits for the others of its batch.
 *
 * <p>If the interruption is certain, this precedes the host's first change, and every task that may be the reason for
 * it, even one with nothing to do: its edit may still be waiting for a restart. Otherwise it precedes only an actual
 * change by such a task, so that a run with nothing to interrupt moves no leadership.
 */
record EarlyHandover(
        RunLog log,
        RunControl control,
        TaskGuards services,
        CallResolution.Ready<?, ?> ready,
        ResultJudge judge,
        HostPrecheck precheck,
        PlayGuardTasks playGuard) {

    /** What a call must do next. */
    enum Next {
        PROCEED,
        /** The handover may have changed the host. */
        OBSERVE_AGAIN,
        /** The host must wait for the others of its batch. */
        WAIT
    }

    Next beforeObservation() throws AttemptFailure, InterruptedException {
        return handOver(planned -> planned.certain()
                && ready.mayChangeHost()
                && !neverReportsChange()
                && (isReasonFor(planned) || ready.changedEarlier()));
    }

    Next beforeActs(List<Act> acts) throws AttemptFailure, InterruptedException {
        boolean isCommand = ready.changesAnything(acts) && acts.stream().noneMatch(Act::disrupts);
        if (acts.stream().noneMatch(act -> act.kind().changes())) {
            return Next.PROCEED;
        }
        // Whether a command changes anything is known only afterwards, so the other members' hosts decide.
        return handOver(planned -> !(isCommand && neverReportsChange())
                && (planned.certain()
                        || (isReasonFor(planned) && (!isCommand || mustWait() || hasInterruptedPeer(planned)))));
    }

    private boolean neverReportsChange() {
        return judge.changedWithoutResult(Optional.empty()).equals(Optional.of(false));
    }

    private boolean isReasonFor(RewritingMember planned) {
        return planned.mayBeInterruptedFor(services.play().plan(), place().task());
    }

    private boolean hasInterruptedPeer(RewritingMember planned) {
        return log.ledger().all().stream()
                .filter(entry -> entry.place().play() == place().play())
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(other -> !other.undeclared() && other.member().mayShareClusterWith(planned.member()));
    }

    /** A host that has left another member down must go on to start it. */
    private boolean mustWait() {
        return !services.batch().isReleased(place().host())
                && log.ledger().awaited(place().host()).isEmpty();
    }

    private Place place() {
        return services.place();
    }

    private Next handOver(Predicate<RewritingMember> due) throws AttemptFailure, InterruptedException {
        try {
            SequencedMap<RewritingMember, AffectedMember> leaders = leaders(due);
            if (leaders.isEmpty()) {
                return Next.PROCEED;
            }
            if (mustWait()) {
                services.batch().holdBack(place().host(), List.copyOf(leaders.values()));
                return Next.WAIT;
            }
            for (Map.Entry<RewritingMember, AffectedMember> leader : leaders.entrySet()) {
                handOver(leader.getKey(), leader.getValue());
            }
            return Next.OBSERVE_AGAIN;
        } catch (Failure failure) {
            throw new AttemptFailure(failure, Recourse.NONE);
        }
    }

    /** Returns the host's members that must hand over now. Each member's role is queried until it is found to follow. */
    private SequencedMap<RewritingMember, AffectedMember> leaders(Predicate<RewritingMember> due)
            throws Failure, InterruptedException {
        SequencedMap<RewritingMember, AffectedMember> leaders = new LinkedHashMap<>();
        ConfigRewrites rewrites = services.runGuards().rewrites();
        // Other hosts need the result of a run_once task, so it cannot wait.
        if (!ready.on().equals(place().host())
                || services.task().runOnce()
                || log.ledger().isHandlingFailure(ready.on())) {
            return leaders;
        }
        for (RewritingMember planned : services.play().plan().rewritingMembersOn(ready.on())) {
            if (place().task() > planned.tasks().getLast()
                    || rewrites.isReady(planned.member(), place().play())
                    || !due.test(planned)) {
                continue;
            }
            Optional<AffectedMember> member = services.play().find(place(), planned);
            if (member.isPresent() && services.play().leads(member.get())) {
                leaders.put(planned, member.get());
            } else {
                rewrites.markReady(planned.member(), place().play());
            }
        }
        return leaders;
    }

    private void handOver(RewritingMember planned, AffectedMember leader) throws Failure, InterruptedException {
        HostPrecheck.Snapshot before = precheck.beforeHandover(place());
        try (GuardCheck check = new GuardCheck(log, control, services.runGuards(), services, ready)) {
            check.handOver(
                    leader,
                    () -> control.stop().interruptibly(() -> playGuard.verdict(() -> GuardVerdict.UNCONDITIONAL)));
        }
        services.runGuards().rewrites().markReady(planned.member(), place().play());
        services.unloadedEdits().afterHandover(place(), leader);
        precheck.afterHandover(
                place(),
                before,
                services.play().plan().rewritingPeers(planned.member()).stream()
                        .map(RewritingMember::host)
                        .toList());
    }
}
