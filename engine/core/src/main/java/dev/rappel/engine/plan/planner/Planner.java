package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.AllowancePlanner;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.disruption.DisruptionPlanner;
import dev.rappel.engine.plan.disruption.FailurePaths;
import dev.rappel.engine.plan.disruption.InterruptedMembers;
import dev.rappel.engine.plan.disruption.InterruptionForecast;
import dev.rappel.engine.plan.disruption.PlannedStep;
import dev.rappel.engine.plan.disruption.PlayReview;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.HostOrderFactTasks;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.ChangeFlow;
import dev.rappel.engine.plan.resolve.FollowUps;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.plan.resolve.SelectedHosts;
import dev.rappel.engine.plan.resolve.SkippedCall;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.resume.PrecedingAct;
import dev.rappel.engine.plan.resume.RepeatWarning;
import dev.rappel.engine.plan.resume.RepeatedCommands;
import dev.rappel.engine.plan.resume.ReplayedValues;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Builds a plan by observing every host for every task, without changing anything. Each task sees
 * the state that the preceding tasks are predicted to leave on its machine, under whichever inventory name.
 */
public final class Planner {

    /** Stands for the acts of a call that is known later, so that the following tasks allow for them. */
    private static final Act UNKNOWN_CHANGE = Act.quiet(Act.Kind.CHANGE, "a change known later", "");

    private static final NoteKind LATER_PLAYS_NOT_PLANNED = new NoteKind("later-plays-not-planned");
    private static final NoteKind ORDER_KNOWN_LATER = new NoteKind("order-known-later");
    private static final NoteKind FAILS_IF_REACHED = new NoteKind("fails-if-reached");

    private final Inventory inventory;
    private final CallResolver calls;
    private final Hosts hosts;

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

    private final PredictedValues predicted;

    private final UndecryptedVariables undecrypted;
    private final LocalWrites localWrites;
    private final TaskFiles files;
    private final SideEffectWork sideEffectWork;

    private final InterruptionForecast interruptions;
    private final PlayReviews reviews;

    /** The steps of the current play, in the order of its tasks. */
    private final List<PlannedStep> steps = new ArrayList<>();

    /** Describes the tasks of the current play that fail if a host reaches them. */
    private final Set<String> failing = new ConcurrentSkipListSet<>();

    /** Those of the current play. */
    private final List<Notice> notices = new ArrayList<>();

    private final RepeatedItems repeated = new RepeatedItems(values);
    private final ProvisionalValues provisional = new ProvisionalValues();
    private final List<ObservedResult> observedResults = new ArrayList<>();
    private final Queue<SkippedCall> skipped = new ConcurrentLinkedQueue<>();

    private final ChangeFlow changeFlow = new ChangeFlow();
    private List<List<TaskIndex>> followedInPlay = List.of();

    /** The tasks whose changes trigger the current one. */
    private volatile List<TaskIndex> follows = List.of();

    /** Whether the current task is among the {@link RepeatedItems}. */
    private volatile boolean repeats;

    // What the tasks before the current one do.
    private volatile boolean changes;
    private volatile boolean changesHosts;
    private volatile boolean unpredictable;
    private volatile boolean printsMessages;

    /** Whether an Ansible playbook has aborted itself on all hosts of a play, so that no host reaches a later play. */
    private boolean aborted;

    /**
     *
     * @param forks how many hosts are observed in parallel
     */
    public Planner(Inventory inventory, CallResolver calls, Hosts hosts, int forks, List<String> unreachable) {

        this.unreachable = List.copyOf(unreachable);
        this.inventory = inventory;
        this.calls = calls;
        this.hosts = hosts;
        this.localWrites = new LocalWrites(hosts, calls, values);

        this.forks = forks;
        this.parallel = new Parallel(forks);
        this.predicted = new PredictedValues(calls, values);

        this.undecrypted = new UndecryptedVariables(inventory, calls, values);
        this.machines = new Machines(hosts, parallel, unreachable);
        this.allowances = new AllowancePlanner(machines::of);
        this.reservations = new ReservationOutlook(hosts, parallel);

        this.files = new TaskFiles(calls);
        this.sideEffectWork = new SideEffectWork(calls);
        this.interruptions = new InterruptionForecast(calls, parallel);
        this.reviews = new PlayReviews(calls, hosts, machines, parallel, reservations, interruptions);
    }

    /**
     * @param progress receives the title of each task before it is planned
     * @throws Failure of kind UNREACHABLE if a host becomes unreachable, and REFUSED if a play cannot order its hosts; task errors are recorded
     *     in the plan instead
     */
    public List<PlayPlan> plan(List<Playbook> playbooks, Consumer<String> progress)
            throws Failure, InterruptedException {
        List<PlayPlan> plans = new ArrayList<>();
        SelectedHosts selected = new SelectedHosts(calls, values);
        for (Playbook playbook : playbooks) {
            for (Play written : playbook.plays()) {
                boolean reached = !aborted;
                Play play = reached ? selected.narrow(written) : written.only(List.of());
                traits.clear();
                PlayPlan plan = plan(play, plans.size(), progress);
                if (reached
                        && aborted
                        && !written.equals(playbooks.getLast().plays().getLast())) {
                    plan = plan.withAdded(Notices.of(LATER_PLAYS_NOT_PLANNED.of(
                            "the playbook fails on all hosts of this play, so later plays are not planned")));
                }
                if (changes || unpredictable) {
                    machines.identifyAll(plan.hosts());
                }
                selected.restoreGroups(written, plans.size());
                plans.add(allowances.plan(plan, traits));
            }
        }
        if (plans.stream().anyMatch(plan -> !plan.changingHosts().isEmpty())) {
            plans.set(0, plans.getFirst().withAdded(undecrypted.hazards()));
        }
        return plans;
    }

    private PlayPlan plan(Play play, int number, Consumer<String> progress) throws Failure, InterruptedException {
        plays.add(play);
        followedInPlay = changeFlow.add(play);
        steps.clear();
        failing.clear();
        notices.clear();
        HostPartitions partitions = HostPartitions.of(play, inventory, values);
        List<String> order = play.hosts();
        Set<String> last = new HashSet<>();

        if (play.strategy().rolls()) {
            order = new ArrayList<>();
            for (String part : partitions.names()) {
                StrategyHostSorter.Decided decided = sort(play, partitions.hosts(part));
                last.addAll(decided.last());
                List<String> sorted = decided.hosts();

                order.addAll(HostOrder.of(play.strategy(), sorted, calls.pinnedBatches(number))
                        .sort(new StrategyHostSorter.Decided(sorted, List.of())));
            }
        }
        List<TaskPlan> tasks = new ArrayList<>();
        FailurePaths paths = new FailurePaths(play, hosts(order), values);
        HookPlan hooks = new HookPlan(calls, play, number, tasks);
        while (tasks.size() < play.tasks().size()) {
            int end = Math.min(tasks.size() + TaskPrefetch.TASKS, play.tasks().size());
            List<Task> next = play.tasks().subList(tasks.size(), end);
            List<PrefetchedHost> prefetched = hosts(order).stream()
                    .map(host -> new PrefetchedHost(host, values, hosts.observations()))
                    .toList();
            try (TaskPrefetch prefetch = new TaskPrefetch(prefetched, play, next, calls, hosts, forks)) {
                for (int index = tasks.size(); index < end; index++) {
                    progress.accept(title(play.tasks().get(index), List.of()));
                    if (index == play.body().size()) {
                        ReplayedValues.restoreHooks(play, number, calls.ledger(), hosts(order), values);
                    }
                    paths.enter(index);
                    List<String> due = hooks.hostsOf(play.tasks().get(index), order);
                    tasks.add(hooks.complete(plan(play, index, due, partitions, prefetch, paths), order));
                    paths.leave(index);
                }
            }
        }
        failing.stream().map(FAILS_IF_REACHED::of).forEach(notices::add);
        notices.addAll(files.finishPlay());
        MemberFinder finder = new MemberFinder(calls, play, values);
        DisruptionPlanner.Access access = (host, user) ->
                access(PrefetchedHost.empty(inventory.host(host).orElseThrow()), host, user, partitions);
        PlayReview.PlannedPlay reviewed = new PlayReview.PlannedPlay(
                play,
                partitions,
                List.copyOf(steps),
                values,
                finder,
                access,
                partition -> new StrategyHostSorter.Decided(
                        partition, partition.stream().filter(last::contains).toList()),
                InterruptedMembers.NONE);
        PlayPlan plan = new PlayPlan(
                        number,
                        play.title(),
                        StrategySummary.sentence(play),
                        play.strategy().rolls(),
                        order,
                        tasks,
                        play.allowOutage(),
                        List.of())
                .withAdded(Notices.of(notices));
        return reviews.review(plan, reviewed);
    }

    /**
     * Sorts the hosts as the run will, or keeps their order if that depends on values which only the run has.
     *
     * @throws Failure if the run would fail to sort them
     */
    private StrategyHostSorter.Decided sort(Play play, List<String> hosts) throws Failure {
        try {
            return new StrategyHostSorter(inventory).decide(play, hosts, values);
        } catch (Failure failure) {
            boolean mayDiffer = failure.is(StrategyHostSorter.Doubt.DEPENDS_ON_TASKS)
                    ? changes || unpredictable
                    : isReadByRun(play, hosts);
            if (mayDiffer || failure.is(StrategyHostSorter.Doubt.NOT_KNOWN_YET)) {
                if (failure.is(StrategyHostSorter.Doubt.NOT_KNOWN_YET)
                        && play.strategy().order().isPresent()) {
                    notices.add(ORDER_KNOWN_LATER.of(
                            "the run decides the order of the hosts: it depends on a task's result"));
                }
                return new StrategyHostSorter.Decided(hosts, List.of());
            }
            throw failure;
        }
    }

    /** Whether the run reads what the order depends on before each batch, on every host. */
    private boolean isReadByRun(Play play, List<String> hosts) {
        Set<String> names = HostOrderFactTasks.names(play.strategy());
        return hosts.stream()
                .noneMatch(host -> HostOrderFactTasks.of(names, plays, host).isEmpty());
    }

    private List<Host> hosts(List<String> names) {
        return names.stream().flatMap(name -> inventory.host(name).stream()).toList();
    }

    private TaskPlan plan(
            Play play,
            int number,
            List<String> hosts,
            HostPartitions partitions,
            TaskPrefetch prefetch,
            FailurePaths paths)
            throws Failure, InterruptedException {
        Task task = play.tasks().get(number);
        List<List<String>> groups = partitions.groups(play, task, hosts);
        List<String> executors = groups.stream()
                .map(g -> calls.runOnceHost(play, task, hosts(g), values).name())
                .toList();

        predicted.add(play, task, hosts(executors));
        undecrypted.add(play, task, hosts(executors));
        follows = followedInPlay.get(number);
        repeats = repeated.contains(task, hosts);
        List<TaskEvaluation> started = hosts(executors).stream()
                .map(host -> new TaskEvaluation(play, task, host, values.bindings(host.name())).withFixedItems())
                .toList();
        List<HostIterations> hostIterations = parallel.map(
                hosts(executors),
                host -> planIterations(
                        new TaskEvaluation(play, task, host, values.bindings(host.name())),
                        number,
                        partitions,
                        prefetch.at(host),
                        paths));
        // Merge only after all hosts are done, so that the plan does not depend on timing.
        recordActs(hostIterations);
        hostIterations.forEach(host -> notices.addAll(host.notices));
        Map<String, List<String>> removals = new HashMap<>();
        hostIterations.stream()
                .flatMap(host -> host.steps.stream())
                .sorted(Comparator.comparing(PlannedStep::host))
                .forEach(steps::add);
        localWrites.finishTask();
        files.finishTask();
        aborted |= !hostIterations.isEmpty() && hostIterations.stream().allMatch(host -> host.aborts);
        List<List<PlannedCallResult>> iterations =
                hostIterations.stream().map(host -> host.results).toList();
        List<TaskPlan.HostPlan> hostPlans = new ArrayList<>();
        for (int i = 0; i < executors.size(); i++) {
            Host executor = inventory.host(executors.get(i)).orElseThrow();
            List<PlannedCallResult> own = notifyHandlers(play, task, executor, iterations.get(i));
            hostPlans.add(new TaskPlan.HostPlan(
                    executors.get(i),
                    own.stream().map(PlannedCallResult::outcome).toList()));
            recordMessages(play, task, number, executor.name(), own);
            removals.put(executor.name(), List.copyOf(hostIterations.get(i).removals));
            List<Value.MapValue> results = calls.withInheritedChanges(
                    task,
                    executor.name(),
                    own.stream().flatMap(t -> t.result().stream()).toList());
            boolean kept = new TaskEvaluation(play, task, executor, values.bindings(executor.name())).keepsRegistered();
            // A rescue that does not run registers nothing, not even that it was skipped.
            boolean complete = results.size() == own.size() && !paths.isDeferred(number, executor.name());
            if (!paths.isOffPath(number, executor.name())) {
                unpredictable |= own.stream().anyMatch(call -> call.outcome().isUnpredictable());
            }
            if (hostIterations.get(i).fails) {
                groups.get(i).forEach(host -> paths.predictFailure(host));
                changes = true;
                changesHosts = true;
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
        traits.add(AllowancePlanner.TaskTraits.of(task, removals));
        printsMessages |= iterations.stream().flatMap(List::stream).anyMatch(PlannedCallResult::printsMessage);
        changes |= hostPlans.stream().flatMap(o -> o.iterations().stream()).anyMatch(PlannedOutcome::changes);
        changesHosts |= hostIterations.stream().anyMatch(host -> host.changesHost);
        return new TaskPlan(
                        number,
                        title(task, executors),
                        task.module().name(),
                        task.span().at(),
                        hostIterations.stream().noneMatch(host -> host.mayChangeHost),
                        play.runsOnlyOnFailure(task),
                        follows,
                        executors.stream()
                                .filter(host -> calls.isChangedEarlier(task, host))
                                .toList(),
                        hostPlans)
                .in(task.hook());
    }

    private void recordActs(List<HostIterations> hostIterations) throws InterruptedException {
        List<Map.Entry<String, List<PrecedingAct>>> byHost = hostIterations.stream()
                .flatMap(host -> host.acts.entrySet().stream())
                .filter(acts -> !acts.getValue().isEmpty())
                .toList();
        machines.identifyAll(byHost.stream().map(Map.Entry::getKey).toList());
        byHost.forEach(acts -> planned.computeIfAbsent(machines.of(acts.getKey()), _ -> new ArrayList<>())
                .addAll(acts.getValue()));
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
        Optional<Diagnostic> error = FollowUps.notifyHandlers(
                new TaskEvaluation(play, task, host, values.bindings(host.name())), certain, values);
        if (error.isEmpty()) {
            return iterations;
        }
        PlannedOutcome.Blocked blocked = blocked(task, error.get());
        if (certain || !task.scope().failsOnlyIfReached(error.get())) {
            return List.of(PlannedCallResult.of(blocked));
        }
        failing.add(blocked.what() + " fails if it reports a change: " + blocked.why());
        return iterations;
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

    /** A task's iterations for one host, while they are planned. */
    private static final class HostIterations {
        private final List<PlannedCallResult> results = new ArrayList<>();
        private final List<PlannedStep> steps = new ArrayList<>();

        /** The acts, by the host that they run on. */
        private final Map<String, List<PrecedingAct>> acts = new HashMap<>();

        /** What the iterations would remove if they found it. */
        private final SequencedSet<String> removals = new LinkedHashSet<>();

        private final List<Notice> notices = new ArrayList<>();

        private boolean mayChangeHost;

        private boolean changesHost;

        /** Whether an iteration fails during planning, and is rescued. */
        private boolean fails;

        /** Whether an iteration is an Ansible assertion that fails, and is not rescued. */
        private boolean aborts;

        List<PrecedingAct> actsOn(String host) {
            return acts.computeIfAbsent(host, _ -> new ArrayList<>());
        }
    }

    private HostIterations planIterations(
            TaskEvaluation start, int number, HostPartitions partitions, PrefetchedHost prefetched, FailurePaths paths)
            throws Failure, InterruptedException {
        Task task = start.task();
        String name = start.host().name();
        HostIterations own = new HostIterations();
        boolean deferred = paths.isDeferred(number, name);
        for (CallResolver.Iteration iteration : prefetched.iterations(start.play(), task, calls)) {
            Place place = new Place(plays.size() - 1, number, own.results.size(), name, "");
            NameBindings learned = own.results.isEmpty()
                    ? start.learned()
                    : TaskEvaluation.withPreviousResult(
                            task, start.learned(), own.results.getLast().result());
            CallResolution resolved = iteration.prepare(learned);
            TaskEvaluation evaluation = new TaskEvaluation(start.play(), task, start.host(), iteration.bind(learned));
            PlannedStep step = new PlannedStep(place, evaluation, resolved, List.of(), !paths.isOffPath(number, name));
            PlannedCallResult call =
                    resolved instanceof CallResolution.Ready<?, ?> ready && !deferred && !localWrites.affects(ready)
                            ? observed(ready, step, partitions, prefetched, own)
                            : unobserved(resolved, evaluation, deferred);
            if (call.outcome() instanceof PlannedOutcome.Later && !deferred) {
                call = provisionally(call, iteration, step, partitions, prefetched, own);
            }
            provisional.record(task, name, call);
            call = call.certain();
            if (call.outcome() instanceof PlannedOutcome.Blocked failure && isRescued(evaluation, resolved)) {
                call = deferred
                        ? PlannedCallResult.later(deferredBy(evaluation.play(), task))
                        : PlannedCallResult.rescued(failure);
                own.fails |= !deferred;
            }
            if (call.outcome() instanceof PlannedOutcome.Later later) {
                call = hasFailedEarlier(resolved) ? call : call.with(RepeatWarning.addTo(later, calls, task, name));
                own.fails |= hasFailedEarlier(resolved)
                        && start.play().rescuingBlock(task).isPresent();
            }
            own.notices.addAll(
                    repeatedCommands(evaluation, resolved, call.outcome()).all());
            record(step.withActs(call.outcome().changingActs()), call, own);
        }
        return own;
    }

    private Notices repeatedCommands(TaskEvaluation evaluation, CallResolution resolved, PlannedOutcome outcome) {
        if (!outcome.mayChange() || hasRecordedFailure(resolved)) {
            return Notices.NONE;
        }
        return resolved instanceof CallResolution.Ready<?, ?> ready
                ? RepeatedCommands.of(calls, evaluation, ready)
                : RepeatedCommands.ofUnknownCall(
                        calls, evaluation.task(), evaluation.host().name());
    }

    /** Whether the run replays the call's failure instead of executing it. */
    private static boolean hasRecordedFailure(CallResolution call) {
        return call instanceof CallResolution.Ready<?, ?> ready
                && ready.history().outcome().flatMap(TaskOutcome::failed).isPresent();
    }

    /** Plans a call that is known later with the {@link ProvisionalValues} that it needs, if there are such. */
    private PlannedCallResult provisionally(
            PlannedCallResult later,
            CallResolver.Iteration iteration,
            PlannedStep step,
            HostPartitions partitions,
            PrefetchedHost prefetched,
            HostIterations own)
            throws Failure, InterruptedException {
        if (provisional.isEmpty() || !step.isAnsible() || !(step.resolution() instanceof CallResolution.Later)) {
            return later;
        }
        NameBindings assumed = provisional.over(step.host(), step.evaluation().learned());
        if (!(iteration.prepare(assumed) instanceof CallResolution.Ready<?, ?> ready)
                || localWrites.affects(ready)
                || step.task().results().delegateFacts()) {
            return later;
        }
        TaskEvaluation evaluation = new TaskEvaluation(
                step.evaluation().play(), step.task(), step.evaluation().host(), assumed);
        return later.assuming(observed(
                ready,
                new PlannedStep(step.place(), evaluation, ready, List.of(), step.onPath()),
                partitions,
                prefetched,
                own));
    }

    /** Notes what an iteration may change, for the tasks after it and for the guards of its play. */
    private void record(PlannedStep step, PlannedCallResult call, HostIterations own) {
        PlannedOutcome outcome = call.outcome();

        boolean hidesLaterTasks = outcome.isKnownLater() && step.mayChangeHost(calls);
        if (step.onPath() && (hidesLaterTasks || (own.fails && outcome instanceof PlannedOutcome.Later))) {
            own.actsOn(step.host()).add(new PrecedingAct(step.place(), UNKNOWN_CHANGE));
        }
        if (step.onPath() && step.resolution() instanceof CallResolution.Ready<?, ?> ready) {
            localWrites.add(ready, outcome);
        } else if (step.onPath() && hidesLaterTasks) {
            localWrites.addUnknown(step.evaluation());
        }
        if (step.resolution() instanceof CallResolution.Ready<?, ?> ready
                && ready.history().has(CallHistory.Fact.RESULT_LOST)) {
            skipped.add(new SkippedCall(step.place(), Optional.empty()));
        }
        if (outcome instanceof PlannedOutcome.Acts
                || outcome instanceof PlannedOutcome.Later
                || (outcome instanceof PlannedOutcome.Same && step.isProbe())) {
            own.steps.add(step);
        }
        boolean afterSideEffect = sideEffectWork.add(step, outcome, plays, follows);
        interruptions.add(step, outcome, afterSideEffect);
        if (!repeats) {
            files.add(step, outcome, afterSideEffect);
        }
        repeated.add(step.task(), step.host(), outcome);
        recordResult(step.task(), step.host(), call);
        own.results.add(call);
        List<String> removals = repeats
                ? List.of()
                : new PossibleRemovals(calls, predicted)
                        .of(step.evaluation(), step.resolution(), changes || unpredictable);
        if (!removals.isEmpty()) {
            own.removals.addAll(removals);
            repeated.addFinding(step.task());
        }
        own.mayChangeHost |= step.mayChangeHost(calls);
        own.changesHost |= outcome.changes()
                && step.resolution() instanceof CallResolution.Ready<?, ?> ready
                && WriteScope.of(ready) == WriteScope.HOSTS;
        own.aborts |= outcome instanceof PlannedOutcome.Blocked && isAnsibleAssertion(step);
    }

    /**
     * Plans an iteration for which the host is not observed.
     *
     * @param deferred whether the host reaches the task only after a failure, whose effects are unknown
     */
    private PlannedCallResult unobserved(CallResolution resolved, TaskEvaluation evaluation, boolean deferred) {
        Task task = evaluation.task();
        return switch (resolved) {
            case CallResolution.Skipped(String condition) -> PlannedCallResult.skipped(task, condition);
            case CallResolution.Invalid(var diagnostic)
            when deferred && !diagnostic.code().isRescuable() -> PlannedCallResult.of(blocked(task, diagnostic));
            case CallResolution _ when deferred -> later(evaluation, deferredBy(evaluation.play(), task));
            case CallResolution.Ready<?, ?> _ -> PlannedCallResult.later(PlannedCallResult.EARLIER);
            case CallResolution.Later(var names) -> later(evaluation, String.join(", ", names));
            case CallResolution.Invalid(var diagnostic) ->
                // No change on a host can create a missing local file.
                changes
                                && diagnostic.code() != ModuleUseErrorCode.LOCAL_FILE
                                && predicted.areUsedBy(evaluation.play(), task, evaluation.host())
                        ? later(evaluation, diagnostic.title())
                        : PlannedCallResult.ignored(new ResultJudge(evaluation), diagnostic)
                                .orElseGet(() -> invalid(evaluation, diagnostic));
        };
    }

    private static String deferredBy(Play play, Task task) {
        return play.runsOnlyOnFailure(task) ? "only on failure" : PlannedCallResult.EARLIER;
    }

    /** Whether the call only judges values, as {@code assert} and {@code fail} do. Native playbooks list every blocker. */
    private static boolean isAnsibleAssertion(PlannedStep step) {
        return step.isAnsible() && step.resolution() instanceof CallResolution.Ready<?, ?> ready && needsNoHost(ready);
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

    /** Defers a call to the run, unless it may need something unsupported. */
    private PlannedCallResult later(TaskEvaluation call, String because) {
        Optional<Diagnostic> unsupported =
                repeats ? Optional.empty() : call.task().scope().findUnsupported(call.names());
        if (unsupported.isEmpty()) {
            return PlannedCallResult.later(because);
        }
        repeated.addFinding(call.task());
        return invalid(call, unsupported.get());
    }

    /** As in Ansible, an invalid task fails only when a host reaches it. What Rappel does not support always blocks. */
    private PlannedCallResult invalid(TaskEvaluation call, Diagnostic error) {
        PlannedOutcome.Blocked blocked = blocked(call.task(), error);
        if (!call.mayNeverRaise(error)) {
            return PlannedCallResult.of(blocked);
        }
        failing.add(blocked.what() + " fails if a host reaches it: " + blocked.why());
        return PlannedCallResult.later("known to fail if it is reached");
    }

    private static PlannedOutcome.Blocked blocked(Task task, Diagnostic diagnostic) {
        // Includes and refused tasks are compiled to assignments, whose module the user has not written.
        String what = task.module().anyName().isPresent()
                ? CallResolver.title(task, _ -> new NameBindings.Unknown())
                : task.module().name();
        return PlannedOutcome.Blocked.by(what, diagnostic);
    }

    private PlannedCallResult observed(
            CallResolution.Ready<?, ?> ready,
            PlannedStep step,
            HostPartitions partitions,
            PrefetchedHost prefetched,
            HostIterations own)
            throws Failure, InterruptedException {
        Task task = step.task();
        Play play = step.evaluation().play();
        List<PrecedingAct> earlier = new ArrayList<>(
                planned.isEmpty() ? List.of() : planned.getOrDefault(machines.identify(ready.on()), List.of()));
        earlier.addAll(own.actsOn(ready.on()));
        if (task.hook().equals(Optional.of(Hook.BEFORE))) {
            // It is planned after the play's other tasks, but runs before them.
            earlier.removeIf(act -> act.place().play() == step.place().play()
                    && act.place().task() < play.body().size());
        }
        PlannedCallResult.Before before = new PlannedCallResult.Before(
                earlier,
                changes,
                changesHosts,
                unpredictable,
                () -> predicted.areUsedBy(play, task, step.evaluation().host()));
        HostObserver.Host on = () -> access(prefetched, ready.on(), ready.privileges(), partitions);
        ResultJudge judge = new ResultJudge(step.evaluation());
        PlannedCallResult call;
        try {
            call = PlannedCallResult.plan(
                    ready,
                    judge,
                    on,
                    calls.guards(play, ready.on()),
                    before,
                    later -> skipped.add(new SkippedCall(step.place(), Optional.of(later))),
                    raised -> own.notices.addAll(raised.all()));
        } catch (Failure lost) {
            return PlannedCallResult.unreachable(judge, lost, changes);
        }
        if (changes && !task.results().ignoreUnreachable().isEmpty()) {
            call = call.withUnknownResult(); // An earlier task may take the host down.
        }
        if (call.outcome() instanceof PlannedOutcome.Blocked(String what, String why, String help)) {
            call = call.with(new PlannedOutcome.Blocked(
                    what,
                    why,
                    reservations.helpFor(play, ready.on(), calls.ledger().origin(), help)));
        } else if (call.outcome() instanceof PlannedOutcome.Acts(var acts, var _, var _)) {
            acts.forEach(act -> own.actsOn(ready.on()).add(new PrecedingAct(step.place(), act)));
        }
        if (task.results().delegateFacts()) {
            recordFacts(task, ready.on(), call.facts());
        }
        return call;
    }

    private HostAccess access(PrefetchedHost prefetched, String host, RunAs user, HostPartitions partitions)
            throws Failure, InterruptedException {
        return prefetched.wrap(
                hosts.to(host, user),
                user,
                () -> HostAccessWithPeers.partitionHosts(hosts, partitions.partitionOf(host), user),
                unreachable);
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

    /** Asks the guards what their clients will notice of these plays, which this object has planned. */
    public List<ClientForecast> forecasts(List<PlayPlan> plans) throws Failure, InterruptedException {
        return reviews.forecasts(plans);
    }

    /** Returns the local files that the tasks read. */
    public TaskFiles files() {
        return files;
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

    /** Returns the calls that the plan skips although the hosts do not show their results. */
    public List<SkippedCall> skipped() {
        return List.copyOf(skipped);
    }
}
