package dev.rappel.engine.run.state;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.Turn;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.SelectedHosts;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.plan.resume.RepeatedCommands;
import dev.rappel.engine.plan.resume.ReplayedValues;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.plan.resume.ResumeRules;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The plays of a run with their plans, evaluated with the values that tasks have set so far. Thread-safe. */
public final class RunPlaybook {
    private record Entered(Play play, HostPartitions partitions, PlannedInterruptions interruptions) {}

    private record HookTask(Task task, String host) {}

    private final Inventory inventory;
    private final CallResolver calls;
    private final List<Play> written;
    private final Plan plan;
    private final LearnedValues values = new LearnedValues();
    private final Map<Integer, Entered> plays = new ConcurrentHashMap<>();

    /** What each {@code before} hook that this run has begun has registered. */
    private final Map<Turn, Map<String, Value>> hookResults = new ConcurrentHashMap<>();

    /** The tasks whose history belongs to hooks that this run has closed. */
    private final Set<HookTask> closedHooks = ConcurrentHashMap.newKeySet();

    public RunPlaybook(Inventory inventory, CallResolver calls, List<Play> plays, Plan plan) {
        this.inventory = inventory;
        this.calls = calls;
        this.written = List.copyOf(plays);
        this.plan = plan;
    }

    /** Selects the hosts and partitions of a play that is about to start. */
    public Play enter(int number) {
        plays.put(number, describe(number, new SelectedHosts(calls, values).narrow(written.get(number))));
        return play(number);
    }

    public void leave(int number) {
        new SelectedHosts(calls, values).restoreGroups(written.get(number), number);
    }

    /** Sets the values that the ledger has recorded, for a run that only reverts. */
    public void restoreValues() {
        ReplayedValues.restore(written, plan.resumed(), inventory, values);
    }

    private Entered describe(int number, Play play) {
        return new Entered(
                play,
                HostPartitions.of(play, inventory, values),
                new PlannedInterruptions(play, plan(number), plan.plays().subList(0, number), calls.modules()));
    }

    private Entered entered(int number) {
        return plays.computeIfAbsent(number, _ -> describe(number, written.get(number)));
    }

    public Plan plan() {
        return plan;
    }

    public PlayPlan plan(int play) {
        return plan.plays().get(play);
    }

    /** Returns the hosts of all plays. */
    public List<String> hosts() {
        return plan.plays().stream()
                .flatMap(play -> play.hosts().stream())
                .distinct()
                .toList();
    }

    public Play play(int number) {
        return entered(number).play();
    }

    public HostPartitions partitions(int play) {
        return entered(play).partitions();
    }

    public PlannedInterruptions interruptions(int play) {
        return entered(play).interruptions();
    }

    public Task task(Place place) {
        return play(place.play()).tasks().get(place.task());
    }

    /** Returns a task of any play, also of one that has not begun. */
    public Task writtenTask(TaskIndex index) {
        return written.get(index.play()).tasks().get(index.task());
    }

    public Module<?, ?> module(Task task) {
        return calls.module(task);
    }

    public Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }

    public LearnedValues values() {
        return values;
    }

    public TaskEvaluation evaluation(int play, Task task, String host) {
        return new TaskEvaluation(play(play), task, host(host), values.bindings(host));
    }

    public List<CallResolver.Iteration> iterations(TaskEvaluation task) {
        boolean startsOver = task.task().hook().isPresent()
                && closedHooks.contains(new HookTask(task.task(), task.host().name()));
        return (startsOver ? calls.withoutHistory() : calls)
                .iterations(task.play(), task.task(), task.host(), task.learned());
    }

    /** Forgets the results of an earlier {@code before} hook on a host, which its next one may not reach. */
    public void resetHookValues(int number, String host) {
        ReplayedValues.skip(play(number), play(number).indexesOf(Hook.BEFORE), host(host), values);
    }

    /** Saves the results of a {@code before} hook, because an {@code undo} may run another play's, with the same names. */
    public void saveHookValues(int number, String host) {
        Play play = play(number);
        Map<String, Value> results = new HashMap<>();
        for (int task : play.indexesOf(Hook.BEFORE)) {
            Optional<String> name = play.tasks().get(task).register();
            if (name.isPresent()
                    && values.bindings(host).find(name.get()) instanceof NameBindings.Known(Value result)) {
                results.put(name.get(), result);
            }
        }
        hookResults.put(new Turn(number, host), results);
    }

    /** Gives the {@code after} hook a result for each task that precedes it, even if this run has not reached the task. */
    public void completeHookValues(int number, String host) {
        Play play = play(number);
        Map<String, Value> saved = hookResults.get(new Turn(number, host));
        if (saved == null) {
            ReplayedValues.restoreHooks(play, number, plan.resumed(), List.of(host(host)), values);
        } else {
            saved.forEach((name, result) -> values.put(host, name, result));
        }
        List<Integer> unreached = IntStream.range(0, play.body().size())
                .filter(task -> play.tasks()
                        .get(task)
                        .register()
                        .filter(name -> values.bindings(host).find(name) instanceof NameBindings.Absent)
                        .isPresent())
                .boxed()
                .toList();
        ReplayedValues.skip(play, unreached, host(host), values);
    }

    /** Makes a host's next hooks ignore what earlier runs have done in theirs. */
    public void forgetHooks(int number, String host) {
        if (plan.resumed().openHooks(number, host).isPresent()) {
            Play play = play(number);
            play.tasks()
                    .subList(play.body().size(), play.tasks().size())
                    .forEach(task -> closedHooks.add(new HookTask(task, host)));
        }
    }

    /** Resolves the iterations of a task ahead of its turn, as far as their arguments are known. */
    public Stream<CallResolution.Ready<?, ?>> ignoringConditions(int play, Task task, String host) {
        TaskEvaluation evaluation = evaluation(play, task, host);
        return iterations(evaluation).stream()
                .map(iteration -> calls.ignoringConditions(
                        new TaskEvaluation(play(play), task, host(host), iteration.bind(evaluation.learned()))))
                .flatMap(call -> call instanceof CallResolution.Ready<?, ?> ready ? Stream.of(ready) : Stream.empty());
    }

    /** Returns the results that the ledger has for the lookups of a task. */
    public List<Ledger.Lookup> lookups(Place task) {
        return plan.resumed().lookups(task.host(), task.play(), task.task());
    }

    /** See {@link CallResolver#isChangedEarlier}. */
    public boolean hasChangedEarlier(Task task, String host) {
        return calls.isChangedEarlier(task, host);
    }

    /** See {@link CallResolver#withInheritedChanges}. */
    public List<Value.MapValue> withInheritedChanges(Task task, String host, List<Value.MapValue> results) {
        return calls.withInheritedChanges(task, host, results);
    }

    /** See {@link RepeatedCommands#of}. */
    public Notices repeatedCommands(Attempt<?, ?> attempt) {
        boolean startsOver = closedHooks.contains(
                new HookTask(attempt.task(), attempt.place().host()));
        return startsOver ? Notices.NONE : RepeatedCommands.of(calls, attempt.evaluation(), attempt.ready());
    }

    /** See {@link ResumeRules#beforeEvaluation}. */
    public Optional<ResumeDecision.Replay<?>> beforeEvaluation(Place place, String item, List<Entry> changes) {
        return ResumeRules.beforeEvaluation(calls.ledger(), place, item, changes);
    }

    /** See {@link CallResolver#runOnceHost}. */
    public String runOnceHost(int play, Task task, List<String> batch) {
        return calls.runOnceHost(
                        play(play), task, batch.stream().map(this::host).toList(), values)
                .name();
    }

    public StrategyHostSorter.Decided sort(int play, List<String> hosts) throws Failure {
        return new StrategyHostSorter(inventory).decide(play(play), hosts, values);
    }

    public List<ServiceGuard> guards(int play, String host) {
        return calls.guards(play(play), host);
    }

    public RunAs privileges(Task task, String host) {
        return calls.privileges(task, host(host));
    }

    /** Whether any task of a play is certain to run as this user on a host. */
    public boolean runsAs(int play, String host, RunAs user) {
        return calls.privileges(play(play), host(host)).contains(user);
    }

    /** Reads settings from the variables that a host has in a play. */
    public <R extends Record> R settings(Class<R> type, int play, String host) throws Failure {
        return new MemberFinder(calls, play(play), values).settings().fromVariables(type, host);
    }

    /** Returns how to roll a play back with another playbook, if one of its modules knows that. */
    public Optional<RollbackRecipe> rollback(int number) {
        Play play = play(number);
        Set<String> modules =
                play.body().stream().map(task -> task.module().name()).collect(Collectors.toSet());
        return play.hosts().stream()
                .limit(1)
                .map(host -> play.names().bindings(host(host), List.of(), values.bindings(host)))
                .flatMap(names -> calls.modules().rollbackAdvisors().stream()
                        .flatMap(advisor -> advisor.advise(modules, name -> valueOf(names.find(name))).stream()))
                .findFirst();
    }

    private static Optional<Value> valueOf(NameBindings.Bound bound) {
        return bound instanceof NameBindings.Known(Value value) ? Optional.of(value) : Optional.empty();
    }
}
