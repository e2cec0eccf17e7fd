package dev.rappel.engine.run.approval;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the acts of one call against its {@link Allowance}, with what the run has done on the machine as evidence. If
 * the call was observed while the host waited for its turn, the acts must pass a second time, and then the changes
 * before that {@link Baseline} explain only what it has seen.
 *
 * @param host the host that the task runs for
 */
public record ApprovalCheck(
        RunLog log,
        Approvals approvals,
        PlayPlan play,
        int task,
        int iteration,
        String host,
        CallResolution.Ready<?, ?> ready) {

    /** Returns the acts that were not approved. */
    public List<Act> unapproved(List<Act> needed) {
        if (needed.stream().noneMatch(act -> act.kind().changes())) {
            return List.of();
        }
        // A task that is known later is allowed anything, but this run may hold no lock.
        if (!log.scope().includes(WriteScope.of(ready))) {
            return needed.stream().filter(act -> act.kind().changes()).toList();
        }
        Allowance allowance = allowance();
        if (allowance.unapproved(needed, Evidence.UNCHANGED).isEmpty()) {
            return List.of();
        }
        List<Entry> changes = log.ownChangesOn(ready.on());
        EvidenceCollector evidence = new EvidenceCollector(play, task, ready, changes, failure(), log.secrets());
        List<Act> unexplained = allowance.unapproved(needed, evidence.collect(needed, _ -> true));
        List<Act> unobserved = baseline()
                .map(baseline -> allowance
                        .plus(baseline.explained(changes))
                        .unapproved(needed, evidence.collect(needed, baseline::precedes)))
                .orElse(List.of());
        return Stream.concat(unexplained.stream(), unobserved.stream())
                .filter(act -> !approvals.editsRewrittenFile(ready.on(), act))
                .distinct()
                .toList();
    }

    /** Returns the failure for acts that were not approved. */
    public Failure refusal(List<Act> unapproved) {
        return new ApprovalRefusal(allowance(), log.secrets())
                .of(ready.title(), unapproved, log.ledger().hasChangedHosts());
    }

    /** A host also runs {@code always} after the failure of another host, or of the run being resumed. */
    private Optional<Approvals.FailedTask> failure() {
        Optional<Approvals.FailedTask> own = approvals.lastFailure(host);
        if (!log.ledger().isHandlingFailure(host)) {
            return own;
        }
        Place here = new Place(play.number(), task, iteration, host, ready.title());
        return Optional.of(new Approvals.FailedTask(
                here, own.filter(Approvals.FailedTask::unapproved).isPresent()));
    }

    private Allowance allowance() {
        return play.tasks().get(task).allowanceOn(host).forIteration(iteration);
    }

    private Optional<Baseline> baseline() {
        return approvals.baseline(play.number(), host).filter(baseline -> baseline.hasObserved(task, iteration, ready));
    }
}
