package dev.rappel.engine.run.approval;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Verifies that a host still matches the plan before a play first changes it, and again after it was queued behind
 * other members. The host's service must not have been replaced, and later tasks must not need unapproved acts.
 * Checking up front stops the run before the host is partially changed, and prevents an external edit from being
 * mistaken for the effect of a command.
 */
public record HostPrecheck(
        RunLog log,
        RunControl control,
        TaskInputs inputs,
        RunHosts runHosts,
        HostAliases machines,
        Approvals approvals,
        Play play,
        PlayPlan plan,
        HostPartitions partitions,
        Host host) {
    /**
     * Runs the check if this is the first task that may change the host, or the host has waited for this task.
     *
     * @param queued whether the task was deferred until now
     */
    public void before(Place place, boolean queued) throws Failure, InterruptedException {
        boolean first = place.iteration() == 0
                && mayChange(place.task())
                && IntStream.range(0, place.task()).noneMatch(this::mayChange);
        if (first) {
            checkIdentity(place);
        }
        if (first || queued) {
            try (HostAliases.Hold _ = machines.take(host.name())) {
                checkLaterTasks(place, plan.rolls() || queued);
            }
        }
    }

    /**
     * Records a {@link Baseline} before the host waits for its turn at this task, if the run has made unpredictable
     * changes on it. Only another program renews a baseline: a restart must not hide an edit made in the meantime.
     */
    public void beforeWait(Place place) throws InterruptedException {
        List<Entry> changes = log.ownChangesOn(host.name());
        boolean needed = approvals
                .baseline(plan.number(), host.name())
                .map(baseline ->
                        changes.stream().anyMatch(change -> change.ranProgram() && baseline.precedes(change.place())))
                .orElseGet(() -> changes.stream().anyMatch(Entry::changesAnything));
        if (needed) {
            Set<Place> earlier = Stream.concat(
                            changes.stream().map(Entry::place),
                            approvals.lastFailure(host.name()).map(Approvals.FailedTask::place).stream())
                    .collect(Collectors.toSet());
            approvals.recordBaseline(
                    plan.number(),
                    host.name(),
                    new Baseline(earlier, lookahead().observe(place, _ -> true)));
        }
    }

    /** The acts that a host's remaining tasks need. */
    public record Snapshot(List<Act> acts) {}

    /**
     * Verifies the remaining tasks before a handover rewrites the host's files, which would hide an external edit.
     *
     * @throws Failure if one of them needs an act that was not approved
     */
    public Snapshot beforeHandover(Place place) throws Failure, InterruptedException {
        List<TaskLookahead.Observed> calls = lookahead().observeAll(place);
        requireApproved(calls.stream()
                .filter(call -> !call.ready().history().hasEnded())
                .toList());
        return new Snapshot(calls.stream().flatMap(call -> call.acts().stream()).toList());
    }

    /** Lets the tasks of the cluster's hosts change the files that the handover is seen to have rewritten on this one. */
    public void afterHandover(Place place, Snapshot before, List<String> members) throws InterruptedException {
        List<ActSignature> known = before.acts().stream().map(ActSignature::of).toList();
        lookahead().observeAll(place).stream()
                .flatMap(call -> call.acts().stream())
                .filter(act -> Approvals.isEdit(act) && !known.contains(ActSignature.of(act)))
                .forEach(act -> members.forEach(member -> approvals.recordRewritten(member, act.subject())));
    }

    private TaskLookahead lookahead() {
        return new TaskLookahead(control, inputs, runHosts, approvals, play, plan, partitions, host);
    }

    private boolean mayChange(int task) {
        return plan.tasks().get(task).mayChange(host.name());
    }

    private List<PlannedOutcome> outcomes(int task) {
        return plan.tasks().get(task).iterations(host.name());
    }

    private void checkIdentity(Place place) throws Failure, InterruptedException {
        Plan approved = log.state().plan();

        if (approved.identities().stream().noneMatch(identity -> identity.host().equals(host.name()))
                || mayHaveReplacedService(approved)) {
            return;
        }
        IdentityProbe probe = new IdentityProbe(inputs.inventory(), inputs.calls(), runHosts.connections());
        List<String> replacements = approved.replacements(control.stop().interruptibly(() -> probe.on(host.name())));
        if (!replacements.isEmpty()) {
            throw Failure.of(
                            log.ledger().hasChangedHosts() ? Failure.Kind.FAILED : Failure.Kind.STALE,
                            place.title() + " was planned for another cluster")
                    .why(String.join("; ", replacements))
                    .help("check that the inventory lists the correct hosts, then plan again");
        }
    }

    /**
     * Whether this run may have replaced the service itself: during an outage, as a restore does, or with a command.
     * Commands of the current roll do not count, because they have run only on other hosts.
     */
    private boolean mayHaveReplacedService(Plan approved) {
        Map<Integer, List<Entry>> byPlay = log.ledger().all().stream()
                .filter(log.ledger()::isOwn)
                .collect(Collectors.groupingBy(change -> change.place().play()));
        return byPlay.entrySet().stream()
                .anyMatch(entry -> approved.plays().get(entry.getKey()).involvesOutage()
                        || entry.getValue().stream().anyMatch(this::mayReplaceService));
    }

    private boolean mayReplaceService(Entry change) {
        boolean command = change.changesAnything() && change.isIrreversible();
        boolean inThisRoll = plan.rolls() && change.place().play() == plan.number();
        return (command && !inThisRoll) || change.acts().stream().anyMatch(Act::causesOutage);
    }

    /**
     * Checks the later tasks that follow an act with unpredictable effects. All other tasks are compared with the plan
     * when they run.
     *
     * @param waited whether the host has waited for others; if so, planned overwrites are checked too
     */
    private void checkLaterTasks(Place place, boolean waited) throws Failure, InterruptedException {
        int firstUnpredictable = IntStream.range(place.task(), play.tasks().size())
                .filter(task -> !isDelegated(task) && outcomes(task).stream().anyMatch(PlannedOutcome::isUnpredictable))
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        IntPredicate selected =
                task -> task > firstUnpredictable || (waited && task > place.task() && plansOverwrite(task));
        requireApproved(lookahead().observe(place, selected));
    }

    private void requireApproved(List<TaskLookahead.Observed> calls) throws Failure {
        for (TaskLookahead.Observed call : calls) {
            ApprovalCheck approval =
                    new ApprovalCheck(log, approvals, plan, call.task(), call.iteration(), host.name(), call.ready());
            // In lockstep, other acts may depend on what the other hosts do before that task.
            List<Act> unapproved = approval.unapproved(call.acts()).stream()
                    .filter(act -> plan.rolls() || (overwrites(act) && !isChangedByDelegate(act, call.task())))
                    .filter(act -> !isChangedByAlias(act, call.task()))
                    .toList();
            if (!unapproved.isEmpty()) {
                throw approval.refusal(unapproved);
            }
        }
    }

    private static boolean overwrites(Act act) {
        return Operation.of(act) == Operation.OVERWRITE;
    }

    private boolean plansOverwrite(int task) {
        return outcomes(task).stream()
                .flatMap(outcome -> outcome.changingActs().stream())
                .anyMatch(HostPrecheck::overwrites);
    }

    private boolean isDelegated(int task) {
        return play.tasks().get(task).delegateTo().isPresent();
    }

    /** Whether a delegated task before this one changes the act's subject, which the lookahead does not predict. */
    private boolean isChangedByDelegate(Act act, int task) {
        return IntStream.range(0, task)
                .filter(this::isDelegated)
                .mapToObj(plan.tasks()::get)
                .flatMap(TaskPlan::changingActs)
                .anyMatch(other -> other.place().equals(act.place()));
    }

    /** Like {@link #isChangedByDelegate}, for the tasks that run on the same machine under another name. */
    private boolean isChangedByAlias(Act act, int task) {

        return machines.hasSeveralNames(host.name())
                && plan.tasks().subList(0, task).stream()
                        .flatMap(earlier -> earlier.hostPlans().stream())
                        .filter(other -> !other.host().equals(host.name())
                                && machines.of(other.host()).equals(machines.of(host.name())))
                        .flatMap(TaskPlan.HostPlan::changingActs)
                        .anyMatch(other -> other.place().equals(act.place()));
    }
}
