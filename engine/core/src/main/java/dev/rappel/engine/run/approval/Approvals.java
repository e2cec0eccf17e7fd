package dev.rappel.engine.run.approval;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Checks the acts of a call against its {@link Allowance}, with what the run has done on the machine as evidence.
 *
 * <p>If the call was observed while its host was waiting for others, the acts must pass a second time, and then the
 * changes before that {@link Baseline} explain only what it has seen. Thread-safe.
 */
public final class Approvals {
    private record PlayOnHost(int play, String host) {}

    private final RunLog log;
    private final RunPlaybook playbook;
    private final Map<PlayOnHost, Baseline> baselines = new ConcurrentHashMap<>();

    /** The files that a handover was seen to rewrite, by host. */
    private final Map<String, Set<String>> rewritten = new ConcurrentHashMap<>();

    public Approvals(RunLog log, RunPlaybook playbook) {
        this.log = log;
        this.playbook = playbook;
    }

    /** @throws Failure if one of the acts was not approved */
    public void require(Place place, CallResolution.Ready<?, ?> call, List<Act> needed) throws Failure {
        TaskPlan task = playbook.plan(place.play()).tasks().get(place.task());
        Allowance allowance = task.allowanceOn(place.host()).forIteration(place.iteration());
        // A task that is known later is allowed anything, but this run may hold no lock.
        List<Act> unapproved = log.scope().includes(WriteScope.of(call))
                ? unapproved(allowance, place, call, needed)
                : Allowance.NONE.unapproved(needed, Evidence.UNCHANGED);
        // The tasks that handle a failure find a state that no plan has predicted, as a rollback does.
        if (unapproved.isEmpty() && failure(place).isEmpty() && task.hook().isEmpty()) {
            unapproved = ShownInterruptions.missing(
                    task,
                    place.host(),
                    call.module() instanceof CommandLike<?, ?>,
                    () -> otherHostsInterruptedBy(place),
                    needed);
        }
        if (!unapproved.isEmpty()) {
            throw new ApprovalRefusal(allowance, log.secrets())
                    .of(call.title(), unapproved, log.ledger().hasChangedHosts());
        }
    }

    /** @throws Failure if a hazard stops the attempt: one among its module's notices, or the repetition of a command */
    public void requireAccepted(Attempt<?, ?> attempt, Notices notices) throws Failure {
        log.notices().admit(attempt.place(), notices.and(playbook.repeatedCommands(attempt)));
    }

    private List<Act> unapproved(Allowance allowance, Place place, CallResolution.Ready<?, ?> call, List<Act> needed) {
        if (allowance.unapproved(needed, Evidence.UNCHANGED).isEmpty()) {
            return List.of();
        }
        List<Entry> changes = log.changesSincePlan(call.on());
        EvidenceCollector evidence = new EvidenceCollector(
                playbook.plan(place.play()), place.task(), call, changes, failure(place), log.secrets());
        Set<String> files = rewritten.getOrDefault(call.on(), Set.of());
        List<Act> unexplained = allowance.unapproved(needed, evidence.collect(needed, files, _ -> true));
        List<Act> unobserved = baseline(place)
                .filter(baseline -> baseline.hasObserved(place, call))
                .map(baseline -> allowance
                        .plus(baseline.explained(changes))
                        .unapproved(needed, evidence.collect(needed, files, baseline::precedes)))
                .orElse(List.of());
        return Stream.concat(unexplained.stream(), unobserved.stream())
                .distinct()
                .toList();
    }

    /** A host also runs {@code always} after the failure of another host, or of a killed run. */
    private Optional<EvidenceCollector.FailedTask> failure(Place place) {
        Optional<Event.TaskFailed> own = log.ledger().lastFailure(place.host());
        boolean unapproved = own.filter(failed -> failed.failure().is(ApprovalRefusal.Reason.NOT_IN_PLAN))
                .isPresent();
        return (log.ledger().isHandlingFailure(place.host()) ? Optional.of(place) : own.map(Event.TaskFailed::place))
                .map(failed -> new EvidenceCollector.FailedTask(failed, unapproved));
    }

    /** Returns the latest baseline of a host in a play. */
    Optional<Baseline> baseline(Place place) {
        return Optional.ofNullable(baselines.get(new PlayOnHost(place.play(), place.host())));
    }

    void recordBaseline(Place place, Baseline baseline) {
        baselines.put(new PlayOnHost(place.play(), place.host()), baseline);
    }

    void recordRewritten(String host, String path) {
        rewritten.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).add(path);
    }

    private long otherHostsInterruptedBy(Place task) {
        return log.ledger().all().stream()
                .filter(entry ->
                        log.ledger().isSincePlan(entry) && entry.place().isInTask(task.play(), task.task()))
                .filter(entry -> entry.acts().stream()
                        .anyMatch(act ->
                                ExpectedInterruption.isDeclaredBy(act) && !act.followsRole() && !act.isPrecaution()))
                .map(entry -> entry.place().host())
                .filter(host -> !host.equals(task.host()))
                .distinct()
                .count();
    }
}
