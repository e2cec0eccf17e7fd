package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.command.UserCommand;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.SuspectedTargets;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the {@link Downtime}s of the hosts of a play. A task whose condition is known later counts as if it ran, since
 * that is how most handlers and restarts are written.
 *
 * @param plan the play's plan, after the guards have been consulted
 */
record DowntimeFinder(PlayPlan plan, CallResolver calls, MemberFinder finder, DisruptionPlanner.Access access) {

    /** @param steps the steps that change one host, in order */
    List<Downtime> find(List<PlannedStep> steps) throws Failure, InterruptedException {
        List<Downtime> downtimes = new ArrayList<>();
        forEachAct(
                steps, step -> step.call().isEmpty(), (step, act, tentative) -> add(step, act, tentative, downtimes));
        return downtimes;
    }

    interface ActVisitor {
        void visit(PlannedStep step, Act act, boolean tentative) throws Failure, InterruptedException;
    }

    /** @param isTentative selects the steps that get the acts which they would have if they ran */
    void forEachAct(List<PlannedStep> steps, Predicate<PlannedStep> isTentative, ActVisitor visitor)
            throws Failure, InterruptedException {
        List<Act> earlier = new ArrayList<>();
        for (PlannedStep planned : steps) {
            boolean tentative = isTentative.test(planned);
            try {
                PlannedStep step = tentative ? withTentativeActs(planned, earlier) : planned;
                earlier.addAll(step.acts());
                for (Act act : step.acts()) {
                    visitor.visit(step, withInferredEffects(step, act), tentative);
                }
            } catch (Failure failure) {
                // Any other failure is reported by the task's own plan, or by the run if the task is reached.
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
            }
        }
    }

    private Act withInferredEffects(PlannedStep step, Act act) throws Failure, InterruptedException {
        Act inferred = CommandRules.withInferredEffects(act);
        if (act.effects(SuspectedInterruption.class).findAny().isEmpty()) {
            return inferred;
        }
        RunAs user = privileges(step);
        return new SuspectedTargets(finder, access.to(step.on(), user), user, finder.settings(step.task()))
                .addTo(inferred);
    }

    private void add(PlannedStep step, Act act, boolean tentative, List<Downtime> downtimes)
            throws Failure, InterruptedException {
        List<Disruption> disruptions = act.reloadsService() ? List.of() : MemberFinder.guardedDisruptions(act);
        List<Downtime> begun = new ArrayList<>();
        if (!disruptions.isEmpty()) {
            List<AffectedMember> members = tentative || mayBeGuarded(step) ? members(step, act) : List.of();
            members.forEach(member -> begun.add(Downtime.of(step, disruptions.getFirst(), Optional.of(member))));
            if (members.isEmpty() && !takesTurns(step, act)) {
                disruptions.forEach(disruption -> begun.add(Downtime.of(step, disruption, Optional.empty())));
            }
        }
        begun.stream()
                .filter(downtime -> downtime.kind() == Downtime.Kind.RESTART)
                .forEach(restart -> downtimes.replaceAll(open -> open.afterStart(step.number(), restart.target())));
        downtimes.addAll(begun);
        act.effects(ServiceStart.class)
                .forEach(start -> downtimes.replaceAll(open -> open.afterStart(step.number(), start.target())));
    }

    /** Whether a command runs on one host at a time because of a member that it may not even touch. */
    private boolean takesTurns(PlannedStep step, Act act) {
        return CommandRules.appliesTo(List.of(act))
                && !Entry.stopsService(act)
                && plan.turns().stream().anyMatch(turns -> turns.hosts().contains(step.on()));
    }

    RunAs privileges(PlannedStep step) {
        return step.call()
                .map(CallResolution.Ready::privileges)
                .orElseGet(() -> calls.elevatedPrivileges(
                        finder.play(), step.evaluation().host()));
    }

    private boolean mayBeGuarded(PlannedStep step) {
        return plan.clusters().stream().anyMatch(cluster -> cluster.hosts().contains(step.on()))
                || plan.outcomeAt(step.place()) instanceof PlannedOutcome.Blocked;
    }

    List<AffectedMember> members(PlannedStep step, Act act) throws Failure, InterruptedException {
        RunAs privileges = privileges(step);
        return finder.affectedBy(act, access.to(step.on(), privileges), privileges, settings(step));
    }

    /** See {@link MemberFinder#unguardedBy}. */
    List<AffectedMember> unguardedMembers(PlannedStep step, Act act) throws Failure, InterruptedException {
        RunAs privileges = privileges(step);
        return finder.unguardedBy(act, access.to(step.on(), privileges), privileges, settings(step));
    }

    private GuardSettings settings(PlannedStep step) {
        Task task = step.task();
        return step.call().map(ready -> finder.settings(task, ready)).orElseGet(() -> finder.settings(task));
    }

    /** Whether a step's task may interrupt a unit, whatever acts the plan has for it. */
    boolean mayInterruptUnit(PlannedStep step) {
        Module<?, ?> module = calls.module(step.task());
        return module instanceof UnitController<?, ?>
                && module.mayDisrupt(step.task().argumentSources());
    }

    /** Returns a step that is known later with the acts that it would have if it ran and controls a unit. */
    private PlannedStep withTentativeActs(PlannedStep planned, List<Act> earlier) throws Failure, InterruptedException {
        Task task = planned.task();
        if (!mayInterruptUnit(planned)) {
            return planned;
        }
        PlannedStep step = planned.ignoringConditions(calls);
        if (step.resolution() instanceof CallResolution.Ready<?, ?> ready) {
            return ready.mayChangeHost() ? step.withActs(acts(ready, earlier)) : planned;
        }
        return task.delegateTo().isPresent() ? planned : step.withActs(actsInSource(step));
    }

    private <A extends Record, S> List<Act> acts(CallResolution.Ready<A, S> ready, List<Act> earlier)
            throws Failure, InterruptedException {
        S observed = HostObserver.at(() -> access.to(ready.on(), ready.privileges()), ready.observe());
        S predicted = ready.module().predict(observed, ready.call(), earlier);
        return ready.module().diff(predicted, ready.call()) instanceof Change.Some<S> some ? some.acts() : List.of();
    }

    /** Finds the units in the source text of a command that cannot be evaluated yet, and returns an act for each. */
    private static List<Act> actsInSource(PlannedStep step) {
        List<Act> acts = new ArrayList<>();
        for (UserCommand command : step.commands()) {
            for (DisruptingCommand found : command.disruptingCommands()) {
                found.systemdUnit()
                        .filter(_ -> found.action() != DisruptingCommand.Action.RELOAD)
                        .ifPresent(name -> {
                            Disruption.Unit unit = new Disruption.Unit(name.contains(".") ? name : name + ".service");
                            Effect effect = found.interrupts()
                                    ? new Disruption(unit, Disruption.Extent.UNKNOWN)
                                    : new ServiceStart(unit);
                            acts.add(Act.quiet(Act.Kind.CHANGE, unit.name(), "").withAddedEffects(List.of(effect)));
                        });
            }
        }
        return acts;
    }
}
