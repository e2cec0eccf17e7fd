package dev.rappel.engine.fleet;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The services that a playbook is responsible for on a cluster: the guarded members, and the units that its tasks and
 * handlers would restart after a change.
 *
 * @param values those of the plan
 */
public record PlaybookServices(Session session, List<Play> plays, Plan plan, LearnedValues values) {
    public PlaybookServices {
        plays = List.copyOf(plays);
    }

    /** Returns the units that the playbook would leave running if all of its tasks had something to change. */
    public List<StartedUnit> units() throws Failure, InterruptedException {
        return units(hosts(), false);
    }

    /**
     * Describes the services that are unhealthy on hosts that already have the playbook's change, except those that a
     * run of the plan is going to repair. An earlier run of the same change may have broken them.
     */
    public List<String> problemsWithChange() throws Failure, InterruptedException {
        boolean runs = !plan.blocked();
        List<String> changed = hosts().stream()
                .filter(host -> hasPartOfChange(host) && (runs || !lacksChange(host)))
                .toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        List<StartedUnit> units = units(changed, runs);
        // If the plan can run, only members that answer count below, and those have a process.
        HostMembersProbe.Members wanted = runs ? HostMembersProbe.Members.RUNNING : HostMembersProbe.Members.ALL;
        ServiceHealth health = ServiceHealth.observe(
                session, plays, units.stream().map(StartedUnit::service).toList(), wanted);
        List<String> problems = new ArrayList<>(health.problems(health.downAmong(units)));
        if (!runs || !mayRepairMembers()) {
            health.unhealthy().stream()
                    .filter(found -> changed.contains(found.host()) && !lacksChange(found.host()))
                    // Without permission to query it, a member is not known to be unhealthy.
                    .filter(found -> !runs || found.member().clusterId().isPresent())
                    .forEach(found -> problems.add(ServiceHealth.notHealthy(
                            found.host(), found.member().unit())));
        }
        return Collections.unmodifiableList(problems);
    }

    private List<String> hosts() {
        return new HostMembersProbe(session, plays).hosts();
    }

    private Stream<PlannedOutcome> outcomes(String host) {
        return plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .filter(task -> !task.readOnly() && !task.onFailure())
                .flatMap(task -> task.iterations(host).stream());
    }

    private boolean hasPartOfChange(String host) {
        return outcomes(host).anyMatch(PlannedOutcome.Same.class::isInstance);
    }

    /** Restarts and irreversible acts, such as commands, are planned even on a host that has the change. */
    private boolean lacksChange(String host) {
        return outcomes(host)
                .anyMatch(outcome -> outcome instanceof PlannedOutcome.Acts planned
                        && planned.cannotUndo().isEmpty()
                        && !outcome.changingActs().stream().allMatch(Entry::isServiceControl));
    }

    /** Anything but a plain command may repair a member, such as a restart or a defragmentation. */
    private boolean mayRepairMembers() {
        return hosts().stream()
                .flatMap(this::outcomes)
                .anyMatch(outcome -> outcome instanceof PlannedOutcome.Later
                        || outcome.changingActs().stream()
                                .anyMatch(act -> !outcome.isUnpredictable() || Entry.isServiceControl(act)));
    }

    /** @param withoutPending whether to leave out the units that a run of the plan may start or stop */
    private List<StartedUnit> units(List<String> hosts, boolean withoutPending) throws Failure, InterruptedException {
        return new Parallel(session.forks())
                .map(hosts, host -> units(host, withoutPending)).stream()
                        .flatMap(List::stream)
                        .toList();
    }

    private List<StartedUnit> units(String name, boolean withoutPending) throws Failure, InterruptedException {
        Host host = session.inventory().host(name).orElseThrow();
        List<Act> all = new ArrayList<>();
        List<RunningService> pending = new ArrayList<>();
        for (PlayPlan playPlan : plan.plays()) {
            Play play = plays.get(playPlan.number());
            for (TaskPlan task : playPlan.tasks()) {
                if (task.readOnly() || task.onFailure() || task.on(name).isEmpty()) {
                    continue;
                }
                int first = all.size();
                task.on(name).stream().flatMap(TaskPlan.HostPlan::changingActs).forEach(all::add);
                if (all.size() == first
                        && task.iterations(name).stream()
                                .anyMatch(outcome -> !(outcome instanceof PlannedOutcome.Same))) {
                    TaskEvaluation evaluation =
                            new TaskEvaluation(play, play.tasks().get(task.number()), host, values.bindings(name));
                    for (CallResolution call : FollowUps.assumingChanges(plays, evaluation, session.calls())) {
                        if (call instanceof CallResolution.Ready<?, ?> ready
                                && ready.on().equals(name)) {
                            all.addAll(unitActs(ready, List.copyOf(all)));
                        }
                    }
                }
                if (withoutPending && task.mayChange(name)) {
                    StartedUnit.after(name, all.subList(first, all.size()))
                            .forEach(unit -> pending.add(unit.service()));
                }
            }
        }
        return StartedUnit.after(name, all).stream()
                .filter(unit -> !pending.contains(unit.service()))
                .toList();
    }

    /** Returns what a call that controls units would do after the earlier acts. */
    private <A extends Record, S> List<Act> unitActs(CallResolution.Ready<A, S> ready, List<Act> earlier)
            throws Failure, InterruptedException {
        if (!(ready.module() instanceof UnitController<A, S> module) || !ready.mayChangeHost()) {
            return List.of();
        }
        try {
            S observed = HostObserver.at(
                    () -> session.hosts().to(ready.on(), ready.privileges()), module.observe(ready.call()));
            return module.diff(module.predict(observed, ready.call(), earlier), ready.call())
                            instanceof Change.Some<S> some
                    ? some.acts()
                    : List.of();
        } catch (Failure failure) {
            // The playbook does not run this task now, so the host need not be fit for it.
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return List.of();
        }
    }
}
