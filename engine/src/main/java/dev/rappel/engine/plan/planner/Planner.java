package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.AllowancePlanner;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.disruption.DisruptionPlanner;
import dev.rappel.engine.plan.disruption.FailurePaths;
import dev.rappel.engine.plan.disruption.HostCommands;
import dev.rappel.engine.plan.disruption.LockstepReview;
import dev.rappel.engine.plan.disruption.PlannedStep;
import dev.rappel.engine.plan.disruption.TurnPlanner;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.InterruptedServices;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.HostSorter;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.PrecedingAct;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.SelectedHosts;
import dev.rappel.engine.plan.resolve.SkippedCall;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.ResultRules;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Builds a plan by observing every host for every task, without changing anything. Each task sees
 * the state that the preceding tasks are predicted to leave on its machine, under whichever inventory name.
 */
public final class Planner {

    /** Stands for the acts of a call that is known later, so that the following tasks allow for them. */
    private static final Act UNKNOWN_CHANGE = Act.quiet(Act.Kind.CHANGE, "a change known later", "");

    private final Inventory inventory;
    private final CallResolver calls;
    private final Hosts hosts;
    private final HostSorter ordering;
    private final int forks;
    private final List<String> unreachable;
    private final Parallel parallel;
    private final LearnedValues values = new LearnedValues();
    private final Machines machines;
    private final AllowancePlanner allowances;

    /** The acts planned so far, by machine. */
    private final Map<String, List<PrecedingAct>> planned = new HashMap<>();

    /** One entry for each task of the current play that has been planned. */
    private final List<AllowancePlanner.TaskTraits> traits = new ArrayList<>();

    /** The plays planned so far, including the current one. */
    private final List<Play> plays = new ArrayList<>();

    private final ReservationOutlook reservations;
    private final DisruptionPlanner disruptions;
    private final TurnPlanner turns;
    private final PredictedValues predicted;
    private final LockstepReview lockstep;
    private final LocalWrites localWrites;

    /** The calls of the current play that interrupt or start something, by host. */
    private final Map<String, List<DisruptionPlanner.Call>> disruptingCalls = new ConcurrentHashMap<>();

    /** The iterations of the current play to which the {@link CommandRules} may apply. */
    private final Queue<HostCommands.Command> commands = new ConcurrentLinkedQueue<>();

    private final List<ObservedResult> observedResults = new ArrayList<>();
    private final Queue<SkippedCall> skipped = new ConcurrentLinkedQueue<>();

    private volatile boolean changes;
    private volatile boolean unpredictable;
    private volatile boolean printsMessages;

    /** Whether an Ansible playbook has aborted itself on all hosts of a play, so that no host reaches a later play. */
    private boolean aborted;

    /**
     * @param ordering determines the displayed host order of rolling plays
     * @param forks how many hosts are observed in parallel
     */
    public Planner(
            Inventory inventory,
            CallResolver calls,
            Hosts hosts,
            HostSorter ordering,
            int forks,
            List<String> unreachable) {
        this.unreachable = List.copyOf(unreachable);
        this.inventory = inventory;
        this.calls = calls;
        this.hosts = hosts;
        this.localWrites = new LocalWrites(hosts, calls, values);
        this.ordering = ordering;
        this.forks = forks;
        this.parallel = new Parallel(forks);
        this.predicted = new PredictedValues(calls, values);
        this.lockstep = new LockstepReview(parallel);
        this.machines = new Machines(hosts, parallel, unreachable);
        this.allowances = new AllowancePlanner(machines::of);
        this.reservations = new ReservationOutlook(hosts, parallel);
        this.disruptions = new DisruptionPlanner(parallel, reservations);
        this.turns = new TurnPlanner(parallel);
    }

    /**
     * @throws Failure of kind UNREACHABLE if a host becomes unreachable; task errors are recorded
     *     in the plan instead
     */
    public List<PlayPlan> plan(List<Playbook> playbooks) throws Failure, InterruptedException {
        List<PlayPlan> plans = new ArrayList<>();
        SelectedHosts selected = new SelectedHosts(calls, values);
        for (Playbook playbook : playbooks) {
            for (Play written : playbook.plays()) {
                boolean reached = !aborted;
                Play play = reached ? selected.narrow(written) : written.only(List.of());
                traits.clear();
                PlayPlan plan = PointOfNoReturn.mark(play, plan(play, plans.size()));
                if (reached
                        && aborted
                        && !written.equals(playbooks.getLast().plays().getLast())) {
                    plan = plan.withAddedWarnings(
                            List.of("the playbook fails on all hosts of this play, so later plays are not planned"));
                }
                if (changes || unpredictable) {
                    machines.identifyAll(plan.hosts());
                }
                selected.restoreGroups(written, plans.size());
                plans.add(allowances.plan(plan, traits));
            }
        }
        return plans;
    }

    private PlayPlan plan(Play play, int number) throws Failure, InterruptedException {
        plays.add(play);
        disruptingCalls.clear();
        commands.clear();
        HostPartitions partitions = HostPartitions.of(play, inventory, values);
        List<String> order = play.hosts();
        if (play.strategy().rolls()) {
            order = new ArrayList<>();
            for (String part : partitions.names()) {
                List<String> sorted = order(play, partitions.hosts(part));
                order.addAll(HostOrder.of(play.strategy(), sorted, calls.pinnedBatches(number))
                        .sort(new StrategyHostSorter.Decided(sorted, List.of())));
            }
        }
        List<TaskPlan> tasks = new ArrayList<>();
        FailurePaths paths = new FailurePaths(play, hosts(order), values);
        while (tasks.size() < play.tasks().size()) {
            int end = Math.min(tasks.size() + TaskPrefetch.TASKS, play.tasks().size());
            List<Task> next = play.tasks().subList(tasks.size(), end);
            try (TaskPrefetch prefetch = new TaskPrefetch(hosts(order), play, next, calls, values, hosts, forks)) {
                for (Task task : next) {
                    int index = tasks.size();
                    paths.enter(index);
                    tasks.add(plan(play, task, index, order, partitions, prefetch, paths));
                    paths.leave(index);
                }
            }
        }
        MemberFinder finder = new MemberFinder(calls, play, values, Optional.of(new InterruptedServices(calls, play)));
        DisruptionPlanner.Access access =
                (host, privileges) -> PrefetchedHost.empty(hosts(List.of(host)).getFirst())
                        .wrap(
                                hosts.to(host, privileges),
                                privileges,
                                () -> together(host, privileges, partitions),
                                unreachable);
        TurnPlanner.Result commandTurns = turns.plan(number, finder, List.copyOf(commands), order, access);
        commandTurns.guarded().forEach(inferred -> addDisruptingCall(inferred.host(), inferred.call()));
        PlayPlan plan = new PlayPlan(
                number,
                play.title(),
                StrategySummary.sentence(play),
                play.strategy().rolls(),
                order,
                tasks,
                play.allowOutage(),
                List.of(),
                commandTurns.turns(),
                List.of(),
                commandTurns.warnings(),
                Set.of());
        PlayPlan guarded = disruptions.guard(
                plan, finder, partitions, paths, disruptingCalls, access, partition -> tiers(play, partition));
        return lockstep.review(guarded, finder, partitions, access);
    }

    private void addDisruptingCall(String host, DisruptionPlanner.Call call) {
        List<DisruptionPlanner.Call> own = disruptingCalls.computeIfAbsent(host, _ -> new ArrayList<>());
        own.removeIf(other -> other.task() == call.task() && other.iteration() == call.iteration());
        own.add(call);
        own.sort(Comparator.comparingInt(DisruptionPlanner.Call::task));
    }

    /** Notes a command that is known later, if the host that it runs on is known. */
    private void recordLaterCommand(Task task, Host host, CallResolution resolved) {
        if (!calls.modules().module(task.module()).mayDisruptAnything(task.argumentSources())) {
            return;
        }
        if (resolved instanceof CallResolution.Ready<?, ?> ready) {
            commands.add(new HostCommands.Command(host.name(), ready.on(), ready.privileges(), task, Optional.empty()));
        } else if (task.delegateTo().isEmpty()) {
            commands.add(new HostCommands.Command(
                    host.name(), host.name(), calls.privileges(task, host), task, Optional.empty()));
        }
    }

    /** Finds the hosts that match the strategy's {@code last} condition, if that is known. */
    private StrategyHostSorter.Decided tiers(Play play, List<String> ordered) {
        try {
            return new StrategyHostSorter(inventory).decide(play, ordered, values);
        } catch (Failure unknownYet) {
            return new StrategyHostSorter.Decided(ordered, List.of());
        }
    }

    /**
     * Sorts the hosts, or keeps the play's order if the sort depends on values that are not known
     * yet.
     */
    private List<String> order(Play play, List<String> hosts) {
        try {
            return ordering.of(play, hosts, values);
        } catch (Failure unknownYet) {
            return hosts;
        }
    }

    private List<Host> hosts(List<String> names) {
        return names.stream().flatMap(name -> inventory.host(name).stream()).toList();
    }

    private TaskPlan plan(
            Play play,
            Task task,
            int number,
            List<String> hosts,
            HostPartitions partitions,
            TaskPrefetch prefetch,
            FailurePaths paths)
            throws Failure, InterruptedException {
        List<List<String>> groups = partitions.groups(play, task, hosts);
        List<String> executors = groups.stream()
                .map(g -> calls.runOnceHost(play, task, hosts(g), values).name())
                .toList();
        boolean afterChanges = changes;
        predicted.add(play, task, hosts(executors));
        List<TaskEvaluation> started = hosts(executors).stream()
                .map(host -> new TaskEvaluation(play, task, host, values.bindings(host.name())).withFixedItems())
                .toList();
        List<HostIterations> hostIterations = parallel.map(
                executors, host -> planIterations(play, task, number, host, partitions, prefetch, paths, afterChanges));
        // Merge only after all hosts are done, so that the plan does not depend on timing.
        recordActs(hostIterations);
        traits.add(AllowancePlanner.TaskTraits.of(task, removals(executors, hostIterations)));
        localWrites.finishTask();
        aborted |= !hostIterations.isEmpty() && hostIterations.stream().allMatch(HostIterations::aborts);
        List<List<PlannedCallResult>> iterations =
                hostIterations.stream().map(HostIterations::iterations).toList();
        List<TaskPlan.HostPlan> hostPlans = new ArrayList<>();
        for (int i = 0; i < executors.size(); i++) {
            Host executor = inventory.host(executors.get(i)).orElseThrow();
            List<PlannedCallResult> own = notifyHandlers(play, task, executor, iterations.get(i));
            hostPlans.add(new TaskPlan.HostPlan(
                    executors.get(i),
                    own.stream().map(PlannedCallResult::outcome).toList()));
            recordMessages(play, task, number, executor.name(), own);
            List<Value.MapValue> results =
                    own.stream().flatMap(t -> t.result().stream()).toList();
            boolean kept = new TaskEvaluation(play, task, executor, values.bindings(executor.name())).keepsRegistered();
            // A rescue that does not run registers nothing, not even that it was skipped.
            boolean complete = results.size() == own.size() && !paths.isDeferred(task, executor.name());
            if (!paths.isOffPath(task, executor.name())) {
                unpredictable |= own.stream().anyMatch(call -> call.outcome().isUnpredictable());
            }
            if (hostIterations.get(i).fails()) {
                groups.get(i).forEach(host -> paths.predictFailure(task, host));
                changes = true;
            }
            for (Host host : hosts(groups.get(i))) {
                if (!host.name().equals(executor.name())) { // the executor was updated per iteration
                    own.forEach(call -> recordResult(task, host.name(), call));
                }
                if (!kept) {
                    new TaskEvaluation(play, task, host, started.get(i).learned()).register(values, results, complete);
                }
            }
        }
        printsMessages |= iterations.stream().flatMap(List::stream).anyMatch(PlannedCallResult::printsMessage);
        changes |= hostPlans.stream().flatMap(o -> o.iterations().stream()).anyMatch(PlannedOutcome::changes);
        return new TaskPlan(
                number,
                title(task, executors),
                task.module().name(),
                task.span().at(),
                hostIterations.stream().noneMatch(HostIterations::mayChangeHost),
                task.isRescue(),
                FollowUps.followedBy(plays, number),
                executors.stream()
                        .filter(host -> calls.isChangedEarlier(task, host))
                        .toList(),
                hostPlans);
    }

    private void recordActs(List<HostIterations> hostIterations) throws InterruptedException {
        List<Map.Entry<String, List<PrecedingAct>>> byHost = hostIterations.stream()
                .flatMap(host -> host.acts().entrySet().stream())
                .filter(acts -> !acts.getValue().isEmpty())
                .toList();
        machines.identifyAll(byHost.stream().map(Map.Entry::getKey).toList());
        byHost.forEach(acts -> planned.computeIfAbsent(machines.of(acts.getKey()), _ -> new ArrayList<>())
                .addAll(acts.getValue()));
    }

    private static Map<String, List<String>> removals(List<String> executors, List<HostIterations> hostIterations) {
        Map<String, List<String>> removals = new HashMap<>();
        for (int i = 0; i < executors.size(); i++) {
            removals.put(executors.get(i), hostIterations.get(i).removals());
        }
        return removals;
    }

    private void recordMessages(Play play, Task task, int number, String host, List<PlannedCallResult> iterations) {
        boolean secret =
                task.register().filter(play.names().secrets()::contains).isPresent();
        for (int i = 0; i < iterations.size(); i++) {
            PlannedCallResult call = iterations.get(i);
            call.result().ifPresent(result -> NamedSecrets.registerResult(task.register(), result, calls.secrets()));
            if (call.outcome() instanceof PlannedOutcome.Same(Optional<String> message) && message.isPresent()) {
                // A task with `no_log` prints no message of its own.
                Value.MapValue result = call.result()
                        .filter(_ -> call.printsMessage() && !secret)
                        .orElseGet(ModuleCall::nothing);
                observedResults.add(new ObservedResult(plays.size() - 1, number, i, host, message.get(), result));
            }
        }
    }

    /** Notifies the task's handlers if it may report a change. Returns its iterations, blocked if that fails. */
    private List<PlannedCallResult> notifyHandlers(
            Play play, Task task, Host host, List<PlannedCallResult> iterations) {
        boolean certain = calls.isChangedEarlier(task, host.name())
                || iterations.stream().anyMatch(call -> call.changed().orElse(false));
        if (!certain && iterations.stream().allMatch(call -> call.changed().isPresent())) {
            return iterations;
        }
        return FollowUps.notifyHandlers(
                        new TaskEvaluation(play, task, host, values.bindings(host.name())), certain, values)
                .map(error -> List.of(PlannedCallResult.of(blocked(task, error))))
                .orElse(iterations);
    }

    private String title(Task task, List<String> hosts) {
        List<String> titles = hosts.stream()
                .flatMap(h -> inventory.host(h).stream())
                .map(h -> CallResolver.title(task, task.scope().bindings(h, values.bindings(h.name()))))
                .distinct()
                .limit(2)
                .toList();
        return titles.size() == 1 ? titles.getFirst() : CallResolver.title(task, _ -> new NameBindings.Unknown());
    }

    /**
     * A task's iterations for one host.
     *
     * @param acts the acts, by the host that they run on
     * @param mayChangeHost whether any iteration is of a kind that can modify a host
     * @param fails whether an iteration fails during planning, and is rescued
     * @param aborts whether an iteration is an Ansible assertion that fails, and is not rescued
     * @param removals what the iterations would remove if they found it
     */
    private record HostIterations(
            List<PlannedCallResult> iterations,
            Map<String, List<PrecedingAct>> acts,
            boolean mayChangeHost,
            boolean fails,
            boolean aborts,
            List<String> removals) {}

    private HostIterations planIterations(
            Play play,
            Task task,
            int number,
            String name,
            HostPartitions partitions,
            TaskPrefetch prefetch,
            FailurePaths paths,
            boolean afterChanges)
            throws Failure, InterruptedException {
        Host host = inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
        List<PlannedCallResult> results = new ArrayList<>();
        Map<String, List<PrecedingAct>> acts = new HashMap<>();
        boolean mayChangeHost = false;
        boolean fails = false;
        boolean aborts = false;
        Set<String> removals = new LinkedHashSet<>();
        boolean deferred = paths.isDeferred(task, name);
        PrefetchedHost prefetched = prefetch.at(host);
        for (CallResolver.Iteration iteration : prefetched.iterations(play, task, calls)) {
            NameBindings learned = results.isEmpty()
                    ? values.bindings(name)
                    : TaskEvaluation.withPreviousResult(
                            task, values.bindings(name), results.getLast().result());
            CallResolution resolved = iteration.prepare(learned);
            TaskEvaluation evaluation = new TaskEvaluation(play, task, host, iteration.bind(learned));
            PlannedCallResult call =
                    resolved instanceof CallResolution.Ready<?, ?> ready && !deferred && !localWrites.affects(ready)
                            ? ready(ready, evaluation, number, partitions, prefetched, afterChanges, acts)
                            : unobserved(resolved, evaluation, deferred, afterChanges);
            if (resolved instanceof CallResolution.Ready<?, ?> ready
                    && ready.history().has(CallHistory.Fact.RESULT_LOST)) {
                skip(ready, number, name, Optional.empty());
            }
            if (call.outcome() instanceof PlannedOutcome.Blocked failure && isRescued(evaluation, resolved)) {
                call = deferred ? PlannedCallResult.later(deferredBy(task)) : PlannedCallResult.rescued(failure);
                fails |= !deferred;
            }
            if (call.outcome() instanceof PlannedOutcome.Later later) {
                call = hasFailedEarlier(resolved) ? call : call.with(calls.notingRepeat(later, task, name));
                fails |= hasFailedEarlier(resolved) && play.rescuingBlock(task).isPresent();
            }
            PlannedStep step = new PlannedStep(
                    number, results.size(), evaluation, resolved, call.outcome().changingActs());
            recordDisruptions(step, call.outcome());
            if (!paths.isOffPath(task, name)) {
                recordEffects(step, call.outcome(), fails, acts);
            }
            aborts |= call.outcome() instanceof PlannedOutcome.Blocked && isAnsibleAssertion(task, resolved);
            recordResult(task, name, call);
            results.add(call);
            removals.addAll(
                    new PossibleRemovals(calls, predicted).of(evaluation, resolved, afterChanges || unpredictable));
            mayChangeHost |= mayChangeHost(task, resolved);
        }
        return new HostIterations(results, acts, mayChangeHost, fails, aborts, List.copyOf(removals));
    }

    /**
     * Plans an iteration for which the host is not observed.
     *
     * @param deferred whether the host reaches the task only after a failure, whose effects are unknown
     */
    private PlannedCallResult unobserved(
            CallResolution resolved, TaskEvaluation evaluation, boolean deferred, boolean afterChanges) {
        Task task = evaluation.task();
        return switch (resolved) {
            case CallResolution.Skipped(String condition) -> PlannedCallResult.skipped(task, condition);
            case CallResolution.Invalid(var diagnostic)
            when deferred && !diagnostic.code().isRescuable() -> PlannedCallResult.of(blocked(task, diagnostic));
            case CallResolution _ when deferred -> later(evaluation, deferredBy(task));
            case CallResolution.Ready<?, ?> _ -> PlannedCallResult.later(PlannedCallResult.EARLIER);
            case CallResolution.Later(var names) -> later(evaluation, String.join(", ", names));
            case CallResolution.Invalid(var diagnostic) ->
                // No change on a host can create a missing local file.
                afterChanges
                                && diagnostic.code() != ModuleUseErrorCode.LOCAL_FILE
                                && predicted.areUsedBy(evaluation.play(), task, evaluation.host())
                        ? later(evaluation, diagnostic.title())
                        : PlannedCallResult.ignored(new ResultJudge(evaluation), diagnostic)
                                .orElseGet(() -> PlannedCallResult.of(blocked(task, diagnostic)));
        };
    }

    private static String deferredBy(Task task) {
        return task.isRescue() ? "only on failure" : PlannedCallResult.EARLIER;
    }

    /** Notes the interruptions and commands of an iteration, for the guards of its play. */
    private void recordDisruptions(PlannedStep step, PlannedOutcome outcome) {
        Task task = step.evaluation().task();
        Host host = step.evaluation().host();
        if (step.resolution() instanceof CallResolution.Ready<?, ?> ready
                && outcome instanceof PlannedOutcome.Acts acts) {
            DisruptionPlanner.Call acting =
                    new DisruptionPlanner.Call(step.task(), step.iteration(), ready, acts.acts());
            if (DisruptionPlanner.Call.isRelevant(acts.acts())) {
                addDisruptingCall(host.name(), acting);
            }
            if (CommandRules.appliesTo(acts.acts())) {
                commands.add(new HostCommands.Command(
                        host.name(), ready.on(), ready.privileges(), task, Optional.of(acting)));
            }
        } else if (outcome instanceof PlannedOutcome.Later) {
            recordLaterCommand(task, host, step.resolution());
        }
    }

    /**
     * Notes what an iteration may change, for the tasks after it.
     *
     * @param fails whether the task is known to fail on this host
     */
    private void recordEffects(
            PlannedStep step, PlannedOutcome outcome, boolean fails, Map<String, List<PrecedingAct>> acts) {
        Task task = step.evaluation().task();
        String host = step.evaluation().host().name();
        if (outcome instanceof PlannedOutcome.Later && (fails || makesLaterTasksUnknown(task, step.resolution()))) {
            acts.computeIfAbsent(host, _ -> new ArrayList<>())
                    .add(new PrecedingAct(new Place(plays.size() - 1, step.task(), 0, host, ""), UNKNOWN_CHANGE));
        }
        recordLocalWrites(step.evaluation(), step.resolution(), outcome);
        if (outcome.mayChange() && mayChangeHost(task, step.resolution())) {
            lockstep.record(step);
        }
    }

    /** Whether the call only judges values, as {@code assert} and {@code fail} do. Native playbooks list every blocker. */
    private static boolean isAnsibleAssertion(Task task, CallResolution call) {
        return !task.results().equals(ResultRules.NATIVE)
                && call instanceof CallResolution.Ready<?, ?> ready
                && needsNoHost(ready);
    }

    private static <A extends Record> boolean needsNoHost(CallResolution.Ready<A, ?> ready) {
        return ready.module().isReadOnly() && ready.module().observe(ready.call()) instanceof ObservationMethod.Known;
    }

    /** Whether the call has failed in the run being resumed, which then continues with a rescue. */
    private static boolean hasFailedEarlier(CallResolution call) {
        return call instanceof CallResolution.Ready<?, ?> ready
                && ready.history()
                        .outcome()
                        .flatMap(TaskOutcome::failed)
                        .filter(TaskOutcome.Failed::rescuable)
                        .isPresent();
    }

    /** Whether a rescue handles the failure of a call. It does not if the call needs something unsupported. */
    private static boolean isRescued(TaskEvaluation call, CallResolution resolved) {
        Optional<Diagnostic> invalid =
                resolved instanceof CallResolution.Invalid(Diagnostic error) ? Optional.of(error) : Optional.empty();
        return call.play().rescuingBlock(call.task()).isPresent()
                && Stream.concat(invalid.stream(), call.task().scope().findUnsupported(call.names()).stream())
                        .allMatch(error -> error.code().isRescuable());
    }

    private void recordLocalWrites(TaskEvaluation evaluation, CallResolution call, PlannedOutcome outcome) {
        Task task = evaluation.task();
        if (call instanceof CallResolution.Ready<?, ?> ready) {
            localWrites.add(ready, outcome);
        } else if (outcome instanceof PlannedOutcome.Later && makesLaterTasksUnknown(task, call)) {
            if (calls.modules().module(task.module()) instanceof LocalFileWriter<?, ?>) {
                localWrites.addUnknown(Optional.empty());
            } else if (task.delegateTo().isEmpty()) {
                localWrites.addUnknown(
                        evaluation.host().name(), task.argumentSources().values());
            } else if (TemplatedValueEvaluator.evaluate(task.delegateTo().get(), evaluation.names())
                            instanceof EvaluationResult.Known(Value.Text(String delegate))
                    && inventory.host(delegate).isPresent()) {
                localWrites.addUnknown(delegate, task.argumentSources().values());
            }
        }
    }

    /** Native tasks do not count: saved plans show the tasks after them as known, and must stay valid. */
    private boolean makesLaterTasksUnknown(Task task, CallResolution call) {
        return !task.results().equals(ResultRules.NATIVE) && mayChangeHost(task, call);
    }

    private boolean mayChangeHost(Task task, CallResolution call) {
        return call instanceof CallResolution.Ready<?, ?> ready
                ? ready.mayChangeHost()
                : !calls.modules().module(task.module()).isReadOnly();
    }

    /** Defers a call to the run, unless it may need something unsupported. */
    private static PlannedCallResult later(TaskEvaluation call, String because) {
        return call.task()
                .scope()
                .findUnsupported(call.names())
                .map(unsupported -> PlannedCallResult.of(blocked(call.task(), unsupported)))
                .orElseGet(() -> PlannedCallResult.later(because));
    }

    private static PlannedOutcome blocked(Task task, Diagnostic diagnostic) {
        // Includes and refused tasks are compiled to assignments, whose module the user has not written.
        String what = task.module().anyName().isPresent()
                ? CallResolver.title(task, _ -> new NameBindings.Unknown())
                : task.module().name();
        return PlannedOutcome.Blocked.by(what, diagnostic);
    }

    private PlannedCallResult ready(
            CallResolution.Ready<?, ?> ready,
            TaskEvaluation evaluation,
            int number,
            HostPartitions partitions,
            PrefetchedHost prefetched,
            boolean afterChanges,
            Map<String, List<PrecedingAct>> own)
            throws Failure, InterruptedException {
        Task task = evaluation.task();
        Host host = evaluation.host();
        List<PrecedingAct> here = own.computeIfAbsent(ready.on(), _ -> new ArrayList<>());
        List<PrecedingAct> earlier = new ArrayList<>(
                planned.isEmpty() ? List.of() : planned.getOrDefault(machines.identify(ready.on()), List.of()));
        earlier.addAll(here);
        PlannedCallResult.Before before = new PlannedCallResult.Before(
                earlier, afterChanges, unpredictable, () -> predicted.areUsedBy(evaluation.play(), task, host));
        HostObserver.Host on = () -> prefetched.wrap(
                hosts.to(ready.on(), ready.privileges()),
                ready.privileges(),
                () -> together(ready.on(), ready.privileges(), partitions),
                unreachable);
        ResultJudge judge = new ResultJudge(evaluation);
        PlannedCallResult call;
        try {
            call = PlannedCallResult.plan(
                    ready,
                    judge,
                    on,
                    calls.guards(evaluation.play(), ready.on()),
                    before,
                    task.runOnce() || !ready.on().equals(host.name()),
                    later -> skip(ready, number, host.name(), Optional.of(later)));
        } catch (Failure lost) {
            return PlannedCallResult.unreachable(judge, lost, afterChanges);
        }
        if (afterChanges && !task.results().ignoreUnreachable().isEmpty()) {
            call = call.withUnknownResult(); // An earlier task may take the host down.
        }
        if (call.outcome() instanceof PlannedOutcome.Blocked(String what, String why, String help)) {
            call = call.with(new PlannedOutcome.Blocked(
                    what,
                    why,
                    reservations.helpFor(
                            evaluation.play(), ready.on(), calls.ledger().origin(), help)));
        }
        if (call.outcome() instanceof PlannedOutcome.Acts(var acts, var _, var _)) {
            acts.forEach(act ->
                    here.add(new PrecedingAct(new Place(plays.size() - 1, number, 0, host.name(), ""), act)));
        }
        if (task.results().delegateFacts()) {
            recordFacts(task, ready.on(), call.facts());
        }
        return call;
    }

    private List<HostAccess> together(String host, RunAs privileges, HostPartitions partitions) {
        return HostAccessWithPeers.partitionHosts(hosts, partitions.partitionOf(host), privileges);
    }

    /** Makes an iteration's facts and variables visible to later iterations and tasks. */
    private void recordResult(Task task, String host, PlannedCallResult call) {
        if (!task.results().delegateFacts()) {
            recordFacts(task, host, call.facts());
        } else if (call.facts().isEmpty()) {
            // The delegate may be unknown too.
            inventory.hosts().forEach(any -> recordFacts(task, any.name(), call.facts()));
        }
    }

    private void recordFacts(Task task, String host, Optional<Map<String, Value>> facts) {
        facts.ifPresent(known -> known.forEach((name, value) -> values.put(host, name, value)));
        (facts.isPresent() ? task.results().format().volatileFactNames() : task.assignedNames())
                .forEach(name -> values.markUnknown(host, name));
    }

    /** Whether any task prints a message from the playbook's author. */
    public boolean printsMessages() {
        return printsMessages;
    }

    /** Returns the messages that are known without a run, in the order of their tasks. */
    public List<ObservedResult> observedResults() {
        return List.copyOf(observedResults);
    }

    /** Returns the values on each host after planning, for display. */
    public LearnedValues learnedValues() {
        return values;
    }

    private void skip(CallResolution.Ready<?, ?> call, int task, String host, Optional<Entry> supersededBy) {
        skipped.add(new SkippedCall(
                new Place(plays.size() - 1, task, call.identity().iteration(), host, ""), supersededBy));
    }

    /** Returns the calls that the plan skips although the hosts do not show their results. */
    public List<SkippedCall> skipped() {
        return List.copyOf(skipped);
    }
}
