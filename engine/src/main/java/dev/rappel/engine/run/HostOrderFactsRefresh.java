package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.order.HostOrderFactTasks;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.state.HostResult;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.run.task.ReadOnlyTaskRun;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Re-reads the facts that determine a play's host order, because the previous batch may have moved a role, such as
 * leadership, to another host.
 */
final class HostOrderFactsRefresh {
    private final RunControl control;
    private final TaskInputs inputs;
    private final List<Play> plays;
    private final PlayGuards guards;
    private final int number;

    /** @param plays all plays up to and including the one whose hosts are being ordered */
    HostOrderFactsRefresh(RunControl control, TaskInputs inputs, List<Play> plays, PlayGuards guards) {
        this.control = control;
        this.inputs = inputs;
        this.plays = List.copyOf(plays);
        this.guards = guards;
        this.number = plays.size() - 1;
    }

    void refresh(List<String> hosts) throws Failure, InterruptedException {
        Set<String> names = HostOrderFactTasks.names(plays.getLast().strategy());
        if (names.isEmpty()) {
            return;
        }
        List<Optional<HostResult>> results = control.parallel().each(hosts, host -> refresh(names, host));
        for (Optional<HostResult> result : results) {
            if (result.isPresent()) {
                switch (result.get()) {
                    case HostResult.Failed(String host, Failure failure) ->
                        throw Failure.of(failure.kind(), host + ": cannot read the facts that determine the host order")
                                .why(failure.getMessage())
                                .help(failure.help())
                                .evidence(failure.evidence());
                    case HostResult.Stopped _ -> throw new InterruptedException();
                    case HostResult.Succeeded _, HostResult.Deferred _, HostResult.Rescuable _ -> {}
                }
            }
        }
    }

    private Optional<HostResult> refresh(Set<String> names, String host) {
        if (IncludeConditionEvaluator.skipsPlay(plays.getLast(), inputs.host(host), inputs.values())) {
            return Optional.empty();
        }
        try {
            for (HostOrderFactTasks.Source source : HostOrderFactTasks.of(names, plays, host)) {
                new ReadOnlyTaskRun(inputs, source.play(), source.task(), host)
                        .run(iteration -> iteration instanceof CallResolution.Ready<?, ?> ready
                                ? observe(ready, source.task(), host)
                                : Optional.empty());
            }
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(new HostResult.Failed(host, failure));
        } catch (InterruptedException stopped) {
            return Optional.of(new HostResult.Stopped());
        }
    }

    /** Refreshes the task's facts; returns its result if the task has nothing to change. */
    private <A extends Record, S> Optional<Value.MapValue> observe(
            CallResolution.Ready<A, S> ready, Task task, String host) throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        Place place = new Place(number, 0, 0, host, ready.title());
        S state = control.stop()
                .interruptibly(() -> HostObserver.at(
                        () -> guards.host(place, ready.on(), ready.privileges()), module.observe(ready.call())));
        Value.MapValue facts = module.facts(state);
        for (DeclaredOutput fact : task.module().facts()) {
            Optional<Value> value = Optional.ofNullable(facts.fields().get(fact.name()));
            if (value.isPresent()) {
                inputs.values().put(host, fact.name(), value.get());
            } else {
                // Don't keep a stale value.
                inputs.values().markUnknown(host, fact.name());
            }
        }
        return module.diff(state, ready.call()) instanceof Change.None<S>
                ? Optional.of(RegisteredResultBuilder.of(module.result(state, ready.call()), false))
                : Optional.empty();
    }
}
