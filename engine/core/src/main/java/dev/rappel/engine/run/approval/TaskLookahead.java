package dev.rappel.engine.run.approval;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunPlaybook;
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
record TaskLookahead(RunControl control, RunPlaybook playbook, RunHosts hosts, Approvals approvals) {
    /** A task iteration and the changing acts that it needs. */
    record Observed(Place place, CallResolution.Ready<?, ?> ready, List<Act> acts) {}

    /**
     * Observes the selected tasks from a place on, each as if the acts before it had run. Omits iterations that are
     * delegated, depend on pending results, were not predicted by the plan, or cannot be observed yet.
     */
    List<Observed> observe(Place from, IntPredicate selected, Predicate<CallResolution.Ready<?, ?>> wanted)
            throws InterruptedException {
        Play play = playbook.play(from.play());
        List<Observed> observed = new ArrayList<>();
        List<Act> earlier = new ArrayList<>();
        Set<String> pending = new HashSet<>();
        for (int number = from.task(); number < play.body().size(); number++) {
            Task task = play.tasks().get(number);
            if (task.delegateTo().isEmpty()) {
                NameBindings names = playbook.values().bindings(from.host()).withUnknown(pending);
                List<PlannedOutcome> outcomes =
                        playbook.plan(from.play()).tasks().get(number).iterations(from.host());
                List<CallResolver.Iteration> iterations = selected.test(number)
                        ? playbook.iterations(new TaskEvaluation(play, task, playbook.host(from.host()), names))
                        : List.of();
                for (int i = number == from.task() ? from.iteration() : 0; i < outcomes.size(); i++) {
                    Place place = new Place(from.play(), number, i, from.host(), from.title());
                    Optional<Observed> call = i < iterations.size()
                                    && isPredicted(outcomes.get(i))
                                    && iterations.get(i).prepare(names) instanceof CallResolution.Ready<?, ?> ready
                                    && ready.mayChangeHost()
                                    && wanted.test(ready)
                            ? control.interruptibly(() -> needed(from, ready, earlier))
                                    .map(acts -> new Observed(place, ready, acts))
                            : Optional.empty();
                    call.ifPresent(observed::add);
                    earlier.addAll(call.or(() -> approvals.baseline(place).flatMap(baseline -> baseline.find(place)))
                            .map(Observed::acts)
                            .orElseGet(outcomes.get(i)::changingActs));
                }
            }
            task.register().ifPresent(pending::add);
            pending.addAll(task.assignedNames());
        }
        return observed;
    }

    private static boolean isPredicted(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Acts;
    }

    private <A extends Record, S> Optional<List<Act>> needed(
            Place place, CallResolution.Ready<A, S> ready, List<Act> earlier) throws InterruptedException {
        Module<A, S> module = ready.module();
        try {
            HostObserver.Host host = () -> hosts.open(place, ready.on(), ready.privileges());
            S state = module.predict(HostObserver.at(host, ready.observe()), ready.call(), earlier);
            Change<S> change = ImpliedDisruptions.addTo(
                    module.diff(state, ready.call()), earlier, playbook.guards(place.play(), ready.on()), host);
            return change instanceof Change.Blocked ? Optional.empty() : Optional.of(HostObserver.changingActs(change));
        } catch (Failure | RuntimeException notObservableYet) {
            return Optional.empty(); // The task reports the error itself if it persists.
        }
    }
}
