package dev.rappel.engine.run.approval;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Verifies that a host still matches the plan before a play first changes it, and again after it has waited for other
 * members. The host's service must not have been replaced, and later tasks must not need unapproved acts. Checking up
 * front stops the run before the host is partially changed, and prevents an external edit from being mistaken for the
 * effect of a command.
 */
public final class HostPrecheck {

    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Approvals approvals;
    private final IdentityProbe identities;
    private final TaskLookahead lookahead;

    public HostPrecheck(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            RunHosts hosts,
            Approvals approvals,
            IdentityProbe identities) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.hosts = hosts;
        this.approvals = approvals;
        this.identities = identities;
        this.lookahead = new TaskLookahead(control, playbook, hosts, approvals);
    }

    /** Runs the check if this is the first task that may change the host, or the host has waited for this task. */
    public void before(Place place, boolean waited) throws Failure, InterruptedException {
        PlayPlan plan = playbook.plan(place.play());
        IntPredicate mayChange = task -> plan.tasks().get(task).mayChange(place.host());
        boolean first = place.iteration() == 0
                && mayChange.test(place.task())
                && IntStream.range(0, place.task()).noneMatch(mayChange);
        if (log.ledger().isHandlingFailure(place.host()) || !(first || waited)) {
            return;
        }
        if (first) {
            checkIdentity(place);
        }
        try (HostAliases.Hold _ = hosts.hold(place.host())) {
            requireApproved(
                    lookahead.observe(place, laterTasks(place, plan.rolls() || waited), HostPrecheck::isPending));
        }
    }

    /**
     * Selects the later tasks that follow an act with unpredictable effects. All other tasks are compared with the plan
     * when they run.
     *
     * @param waited whether the host has waited for others; if so, planned overwrites are selected too
     */
    private IntPredicate laterTasks(Place place, boolean waited) {
        List<TaskPlan> tasks = playbook.plan(place.play()).tasks();
        int firstUnpredictable = IntStream.range(place.task(), tasks.size())
                .filter(task -> !isDelegated(place.play(), task)
                        && tasks.get(task).iterations(place.host()).stream().anyMatch(PlannedOutcome::isUnpredictable))
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        return task -> task > firstUnpredictable
                || (waited
                        && task > place.task()
                        && tasks.get(task).on(place.host()).stream()
                                .flatMap(TaskPlan.HostPlan::changingActs)
                                .anyMatch(HostPrecheck::overwrites));
    }

    /**
     * Records a {@link Baseline} before a host waits for others at this task, if the run has made unpredictable changes
     * on it. Only another program renews a baseline: a restart must not hide an edit made in the meantime.
     */
    public void beforeWait(Place place) throws InterruptedException {
        List<Entry> changes = log.changesSincePlan(place.host());
        boolean needed = approvals
                .baseline(place)
                .map(baseline ->
                        changes.stream().anyMatch(change -> change.ranProgram() && baseline.precedes(change.place())))
                .orElseGet(() -> changes.stream().anyMatch(Entry::hasSideEffects));
        if (needed) {
            Set<Place> earlier = Stream.concat(
                            changes.stream().map(Entry::place),
                            log.ledger().lastFailure(place.host()).map(Event.TaskFailed::place).stream())
                    .collect(Collectors.toSet());
            approvals.recordBaseline(
                    place, new Baseline(earlier, lookahead.observe(place, _ -> true, HostPrecheck::isPending)));
        }
    }

    /** The hosts of a rolling play wait for each other from its start. */
    public void beforePlay(int play) throws InterruptedException {
        PlayPlan plan = playbook.plan(play);
        List<String> changed = playbook.play(play).hosts().stream()
                .filter(host -> plan.rolls() && !log.changesSincePlan(host).isEmpty())
                .toList();
        var _ = control.each(changed, host -> {
            beforeWait(new Place(play, 0, 0, host, plan.title()));
            return host;
        });
    }

    /**
     * Performs a handover that rewrites the files of these hosts. The remaining tasks are verified first, because it
     * would hide an external edit. What differs afterwards is the evidence for {@link Cause#HANDOVER}.
     */
    public void aroundHandover(Place place, List<String> members, RunControl.Action<Failure> handover)
            throws Failure, InterruptedException {
        // Without the finished tasks: one that a later task has overwritten seems to need work, but is not repeated.
        requireApproved(lookahead.observe(place, _ -> true, HostPrecheck::isPending));
        List<ActSignature> known = lookahead.observe(place, _ -> true, _ -> true).stream()
                .flatMap(call -> call.acts().stream())
                .map(ActSignature::of)
                .toList();
        handover.run();
        lookahead.observe(place, _ -> true, _ -> true).stream()
                .flatMap(call -> call.acts().stream())
                .filter(act -> act.kind() == Act.Kind.CHANGE && !act.disrupts() && !act.startsService())
                .filter(act -> !known.contains(ActSignature.of(act)))
                .forEach(act -> members.forEach(member -> approvals.recordRewritten(member, act.subject())));
        // The leader's file shows no difference if only a follower had been edited, as by a run that was killed.
        for (Entry edit : log.ledger().overwritten()) {
            edit.acts().stream()
                    .filter(HostPrecheck::overwrites)
                    .forEach(act -> approvals.recordRewritten(edit.on(), act.subject()));
        }
    }

    private void checkIdentity(Place place) throws Failure, InterruptedException {
        Plan approved = playbook.plan();
        if (approved.identities().stream().noneMatch(identity -> identity.host().equals(place.host()))
                || mayHaveReplacedService(place.play())) {
            return;
        }
        List<String> replacements = approved.replacements(control.interruptibly(() -> identities.on(place.host())));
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
    private boolean mayHaveReplacedService(int play) {
        List<Entry> changes = log.ledger().sincePlan();
        return changes.stream()
                        .map(change -> change.place().play())
                        .distinct()
                        .map(playbook::plan)
                        .anyMatch(PlayPlan::involvesOutage)
                || changes.stream().flatMap(change -> change.acts().stream()).anyMatch(Act::causesOutage)
                || changes.stream()
                        .filter(change ->
                                !playbook.plan(play).rolls() || change.place().play() != play)
                        .anyMatch(change -> change.hasSideEffects() && change.isIrreversible() && !change.isInHook());
    }

    private void requireApproved(List<TaskLookahead.Observed> calls) throws Failure {
        for (TaskLookahead.Observed call : calls) {
            approvals.require(
                    call.place(),
                    call.ready(),
                    call.acts().stream()
                            .filter(act -> isForeseeable(act, call.place()))
                            .toList());
        }
    }

    /**
     * Whether a task will still need this act when it is reached. That is unknown if a task under another name of the
     * machine comes first. In lockstep, it is known only of an overwrite that no delegated task precedes.
     */
    private boolean isForeseeable(Act act, Place place) {
        PlayPlan plan = playbook.plan(place.play());
        List<TaskPlan> earlier = plan.tasks().subList(0, place.task());
        Predicate<Act> sameSubject = other -> other.place().equals(act.place());
        if (log.hasSeveralNames(place.host())
                && earlier.stream()
                        .flatMap(task -> task.hostPlans().stream())
                        .filter(other -> !other.host().equals(place.host())
                                && log.machineOf(other.host()).equals(log.machineOf(place.host())))
                        .flatMap(TaskPlan.HostPlan::changingActs)
                        .anyMatch(sameSubject)) {
            return false;
        }
        return plan.rolls()
                || (overwrites(act)
                        && earlier.stream()
                                .filter(task -> isDelegated(place.play(), task.number()))
                                .flatMap(TaskPlan::changingActs)
                                .noneMatch(sameSubject));
    }

    private static boolean isPending(CallResolution.Ready<?, ?> call) {
        return !call.history().hasEnded() && call.history().resumable().isEmpty();
    }

    private static boolean overwrites(Act act) {
        return Operation.of(act) == Operation.OVERWRITE;
    }

    private boolean isDelegated(int play, int task) {
        return playbook.play(play).tasks().get(task).delegateTo().isPresent();
    }
}
