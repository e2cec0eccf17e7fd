package dev.rappel.engine.run.approval;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Observes which acts the remaining tasks of a play would need on a host, without running them. */
record TaskLookahead(
        RunControl control,
        TaskInputs inputs,
        RunHosts runHosts,
        Approvals approvals,
        Play play,
        PlayPlan plan,
        HostPartitions partitions,
        Host host) {
    /** A task iteration and the changing acts that it needs. */
    record Observed(int task, int iteration, CallResolution.Ready<?, ?> ready, List<Act> acts) {
        Observed {
            acts = List.copyOf(acts);
        }
    }

    /**
     * Observes the selected tasks from {@code from} on, each as if the acts before it had run. Omits iterations that are
     * delegated, depend on pending results, were not predicted by the plan, or cannot be observed yet.
     */
    List<Observed> observe(Place from, IntPredicate selected) throws InterruptedException {
        return observe(from, selected, ready -> !ready.history().hasEnded());
    }

    /** Observes all tasks from {@code from} on, including those that the run being resumed has finished. */
    List<Observed> observeAll(Place from) throws InterruptedException {
        return observe(from, _ -> true, _ -> true);
    }

    private List<Observed> observe(Place from, IntPredicate selected, Predicate<CallResolution.Ready<?, ?>> wanted)
            throws InterruptedException {
        List<Observed> observed = new ArrayList<>();
        List<Act> earlier = new ArrayList<>();
        Set<String> pending = new HashSet<>();
        for (int number = from.task(); number < play.tasks().size(); number++) {
            Task task = play.tasks().get(number);
            if (task.delegateTo().isEmpty()) {
                NameBindings names = inputs.values().bindings(host.name()).withUnknown(pending);
                List<PlannedOutcome> outcomes = plan.tasks().get(number).iterations(host.name());
                List<CallResolver.Iteration> iterations =
                        selected.test(number) ? inputs.calls().iterations(play, task, host, names) : List.of();
                for (int i = number == from.task() ? from.iteration() : 0; i < outcomes.size(); i++) {
                    Optional<Observed> call = i < iterations.size()
                                    && isPredicted(outcomes.get(i))
                                    && iterations.get(i).prepare(names) instanceof CallResolution.Ready<?, ?> ready
                                    && ready.mayChangeHost()
                                    && wanted.test(ready)
                            ? observe(from, number, i, ready, earlier)
                            : Optional.empty();
                    call.ifPresent(observed::add);
                    earlier.addAll(call.isPresent() ? call.get().acts() : expected(number, i, outcomes.get(i)));
                }
            }
            task.register().ifPresent(pending::add);
            pending.addAll(task.assignedNames());
        }
        return observed;
    }

    private Optional<Observed> observe(
            Place place, int task, int iteration, CallResolution.Ready<?, ?> ready, List<Act> earlier)
            throws InterruptedException {

        return control.stop()
                .interruptibly(() -> needed(place, ready, earlier))
                .map(acts -> new Observed(task, iteration, ready, acts));
    }

    private static boolean isPredicted(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Acts;
    }

    private List<Act> expected(int task, int iteration, PlannedOutcome outcome) {
        return approvals
                .baseline(plan.number(), host.name())
                .flatMap(baseline -> baseline.find(task, iteration))
                .map(Observed::acts)
                .orElseGet(outcome::changingActs);
    }

    private <A extends Record, S> Optional<List<Act>> needed(
            Place place, CallResolution.Ready<A, S> ready, List<Act> earlier) throws InterruptedException {
        Module<A, S> module = ready.module();
        try {
            HostObserver.Host host = () -> runHosts.open(partitions, place, ready.on(), ready.privileges());
            S state = HostObserver.at(host, module.observe(ready.call()));
            Change<S> change = module.diff(module.predict(state, ready.call(), earlier), ready.call());
            return switch (ImpliedDisruptions.addTo(change, inputs.calls().guards(play, ready.on()), host)) {
                case Change.None<S> _ -> Optional.of(List.of());
                case Change.Some<S> some ->
                    Optional.of(some.acts().stream()
                            .filter(act -> act.kind().changes())
                            .toList());
                case Change.Blocked<S> _ -> Optional.empty();
            };
        } catch (Failure | RuntimeException notObservableYet) {
            return Optional.empty(); // The task reports the error itself if it persists.
        }
    }
}
