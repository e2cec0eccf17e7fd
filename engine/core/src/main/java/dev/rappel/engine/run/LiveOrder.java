package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.HostOrderFactTasks;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.PlannedInterruptions;
import dev.rappel.engine.run.state.ReadOnlyTaskRun;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Observes what the {@link HostOrder} depends on before each batch, because the previous one may have moved a role to
 * another host. Unless a switchover is planned, only the candidates for the next batch are asked whether they lead.
 */
final class LiveOrder {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Guards guards;
    private final Map<List<Object>, List<AffectedMember>> members = new ConcurrentHashMap<>();

    LiveOrder(RunLog log, RunControl control, RunPlaybook playbook, RunHosts hosts, Guards guards) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.hosts = hosts;
        this.guards = guards;
    }

    /** Returns the remaining hosts of a partition, starting with its next batch. */
    List<String> next(int play, Optional<String> partition, HostOrder rules, List<String> remaining, int batchSize)
            throws Failure, InterruptedException {
        refreshFacts(play, remaining);
        StrategyHostSorter.Decided sorted = playbook.sort(play, remaining);
        PlannedInterruptions planned = playbook.interruptions(play);
        Map<String, Handover> leaders = new HashMap<>();
        Set<String> asked = new HashSet<>();
        List<String> unknown = !sorted.last().isEmpty() && planned.leaders().containsValue(Handover.SWITCHOVER)
                ? remaining
                : List.of();
        List<String> order;
        do {
            asked.addAll(unknown);
            leaders.putAll(guards.leaders(
                    play, rules.strategy().keepsOrder() ? List.of() : unknown, host -> membersOn(play, host)));
            order = rules.with(planned.first(), leaders).sort(sorted);
            // A leader whose peers are done still waits for the hosts that are not interrupted, as the plan has shown.
            unknown = order.subList(0, batchSize).stream()
                    .filter(host -> remaining.size() > 1 && !asked.contains(host))
                    .filter(host -> planned.hasPeer(host) || planned.leaders().containsKey(host))
                    .toList();
        } while (!unknown.isEmpty());
        log.emit(new Event.OrderDecided(log.now(), play, partition, order, sorted.last()));
        return order;
    }

    /**
     * Returns the members that a play may interrupt on a host. Missing a leader here only costs an extra handover,
     * because its guard still transfers leadership.
     */
    private List<AffectedMember> membersOn(int play, String host) throws InterruptedException {
        List<Object> key = List.of(play, host);
        if (!members.containsKey(key)) {
            members.put(key, guards.mayBeAffected(play, host));
        }
        return members.getOrDefault(key, List.of());
    }

    private void refreshFacts(int number, List<String> remaining) throws Failure, InterruptedException {
        List<Play> plays =
                IntStream.rangeClosed(0, number).mapToObj(playbook::play).toList();
        Set<String> names = HostOrderFactTasks.names(plays.getLast().strategy());
        Map.Entry<String, Failure> failed = control.failuresOf(names.isEmpty() ? List.of() : remaining, host -> {
                    if (!IncludeConditionEvaluator.skipsPlay(plays.getLast(), playbook.host(host), playbook.values())) {
                        for (HostOrderFactTasks.Source source : HostOrderFactTasks.of(names, plays, host)) {
                            refresh(
                                    number,
                                    new TaskEvaluation(
                                            source.play(),
                                            source.task(),
                                            playbook.host(host),
                                            playbook.values().bindings(host)));
                        }
                    }
                })
                .firstEntry();
        if (failed != null) {
            Failure failure = failed.getValue();
            throw Failure.of(failure.kind(), failed.getKey() + ": cannot read the facts that determine the host order")
                    .why(failure.getMessage())
                    .help(failure.help())
                    .evidence(failure.evidence());
        }
    }

    private void refresh(int play, TaskEvaluation task) throws Failure, InterruptedException {
        new ReadOnlyTaskRun(playbook, task)
                .run(iteration -> iteration instanceof CallResolution.Ready<?, ?> ready
                        ? observe(new Place(play, 0, 0, task.host().name(), ready.title()), task.task(), ready)
                        : Optional.empty());
    }

    /** Sets the task's facts; returns its result if the task has nothing to change. */
    private <A extends Record, S> Optional<Value.MapValue> observe(
            Place place, Task task, CallResolution.Ready<A, S> ready) throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        S state = hosts.observe(() -> hosts.open(place, ready.on(), ready.privileges()), module, ready.call());
        Map<String, Value> facts = module.facts(state).fields();
        for (DeclaredOutput fact : task.module().facts()) {
            Optional.ofNullable(facts.get(fact.name()))
                    .ifPresentOrElse(
                            value -> playbook.values().put(place.host(), fact.name(), value),
                            () -> playbook.values().markUnknown(place.host(), fact.name()));
        }
        return module.diff(state, ready.call()) instanceof Change.None<S>
                ? Optional.of(RegisteredResultBuilder.of(module.result(state, ready.call()), false))
                : Optional.empty();
    }
}
