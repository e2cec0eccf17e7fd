package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.HostObserver;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.IdentityProbe;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RegisteredResultBuilder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Verifies that a host still matches the plan before a play first changes it. The host's service must not have been
 * replaced and, in a rolling play, later tasks must not need unapproved acts. Checking up front stops the run before
 * the host is partially changed, and prevents an external edit from being mistaken for the effect of a command.
 */
record HostPrecheck(RunContext context, Play play, PlayPlan plan, HostPartitions partitions, Host host) {
    /** Runs the check if this is the first task that may change the host. */
    void before(Event.TaskPlace place) throws Failure, InterruptedException {
        if (place.turn() != 0
                || !mayChange(place.task())
                || IntStream.range(0, place.task()).anyMatch(this::mayChange)) {
            return;
        }
        checkIdentity(place);
        if (plan.rolls()) {
            checkLaterTasks(place);
        }
    }

    private boolean mayChange(int task) {
        return outcomes(task).stream().anyMatch(PlannedOutcome::mayChange);
    }

    private List<PlannedOutcome> outcomes(int task) {
        return plan.tasks().get(task).turns(host.name());
    }

    private List<StartedChange> done() {
        return context.changes().done(host.name());
    }

    private void checkIdentity(Event.TaskPlace place) throws Failure, InterruptedException {
        Plan approved = context.state().plan();

        if (approved.identities().stream().noneMatch(identity -> identity.host().equals(host.name()))
                || mayHaveReplacedService(approved)) {
            return;
        }
        IdentityProbe probe = new IdentityProbe(context.inventory(), context.calls(), context.hosts());
        List<String> replacements = approved.replacements(context.stop().interruptibly(() -> probe.on(host.name())));
        if (!replacements.isEmpty()) {
            throw Failure.of(
                            context.state().isChanged() ? Failure.Kind.FAILED : Failure.Kind.STALE,
                            place.title() + " was planned for another cluster")
                    .why(String.join("; ", replacements))
                    .help("check that the inventory names the right hosts, then plan again");
        }
    }

    /**
     * Whether this run may have replaced the service itself: during an outage, as a restore does, or with a command.
     * Commands of the current roll do not count, because they have run only on other hosts.
     */
    private boolean mayHaveReplacedService(Plan approved) {
        Map<Integer, List<StartedChange>> byPlay = context.changes().all().stream()
                .collect(Collectors.groupingBy(change -> change.place().play()));
        return byPlay.entrySet().stream()
                .anyMatch(entry -> approved.plays().get(entry.getKey()).involvesOutage()
                        || entry.getValue().stream().anyMatch(this::mayReplaceService));
    }

    private boolean mayReplaceService(StartedChange change) {
        boolean command = change.changesAnything() && change.undo() instanceof Undo.Impossible;
        boolean inThisRoll = plan.rolls() && change.place().play() == plan.number();
        return (command && !inThisRoll) || change.acts().stream().anyMatch(Act::causesOutage);
    }

    /**
     * Checks the later tasks that overwrite files or follow an act with unpredictable effects. All other tasks are
     * compared with the plan when they run.
     */
    private void checkLaterTasks(Event.TaskPlace place) throws Failure, InterruptedException {
        List<Act> earlier = new ArrayList<>();
        Set<String> pending = new HashSet<>();
        boolean unpredictable = false;
        for (int number = place.task(); number < play.tasks().size(); number++) {
            Task task = play.tasks().get(number);
            List<PlannedOutcome> outcomes = outcomes(number);
            List<Act> acts = outcomes.stream()
                    .flatMap(outcome -> outcome.changingActs().stream())
                    .toList();
            if (task.delegateTo().isEmpty()) {
                if (number > place.task() && (unpredictable || acts.stream().anyMatch(PlannedActs::overwrites))) {
                    checkTask(
                            place,
                            number,
                            context.values().bindings(host.name()).withUnknown(pending),
                            earlier);
                }
                earlier.addAll(acts);
                unpredictable |= outcomes.stream().anyMatch(PlannedOutcome::isUnpredictable);
            }
            task.register().ifPresent(pending::add);
            task.module().facts().forEach(fact -> pending.add(fact.name()));
            pending.addAll(RegisteredResultBuilder.setBy(task));
        }
    }

    private void checkTask(Event.TaskPlace place, int number, NameBindings names, List<Act> before)
            throws Failure, InterruptedException {
        List<PlannedOutcome> outcomes = outcomes(number);
        List<CallResolver.Iteration> iterations =
                context.calls().iterations(play, play.tasks().get(number), host, names);
        List<Act> earlier = new ArrayList<>(before);
        for (int iteration = 0; iteration < Math.min(iterations.size(), outcomes.size()); iteration++) {
            PlannedOutcome outcome = outcomes.get(iteration);
            if ((outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Acts)
                    && iterations.get(iteration).prepare(names) instanceof CallResolution.Ready<?, ?> ready
                    && ready.mayChangeHost()
                    && ready.finished().isEmpty()) {
                PlannedActs planned = PlannedActs.of(plan, number, host.name(), iteration, false);
                List<Act> unapproved = planned.unapproved(
                        context.stop().interruptibly(() -> needed(place, ready, earlier)), host.name(), done());
                if (!unapproved.isEmpty()) {
                    throw planned.refusal(
                            ready.title(), unapproved, context.state().isChanged());
                }
            }
            earlier.addAll(outcome.changingActs());
        }
    }

    private <A extends Record, S> List<Act> needed(
            Event.TaskPlace place, CallResolution.Ready<A, S> ready, List<Act> earlier) throws InterruptedException {
        Module<A, S> module = ready.module();
        try {
            S state = HostObserver.at(
                    () -> TaskHostAccess.hosts(context, partitions, place, ready.on(), ready.rights()),
                    module.observe(ready.call()));
            return module.diff(module.predict(state, ready.call(), earlier), ready.call())
                            instanceof Change.Some<S> some
                    ? some.acts()
                    : List.of();
        } catch (Failure notObservableYet) {
            return List.of(); // The task reports the error itself if it persists.
        }
    }
}
