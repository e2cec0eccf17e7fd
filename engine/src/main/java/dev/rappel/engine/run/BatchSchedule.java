package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.order.BlockFlow;
import dev.rappel.engine.plan.order.Leaders;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.BatchInterruptions;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.state.HostResult;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.run.task.HostTaskRun;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs the tasks of a play on the hosts of one batch, so that no two members of a cluster are interrupted together.
 *
 * <p>Hosts go through the tasks in lockstep. A host whose task would interrupt a cluster member is deferred before it
 * changes anything. Deferred hosts then run in waves of at most one member per cluster, and a leader waits until none
 * of its followers is queued. A host that leaves a member down continues with the following tasks, ahead of the other
 * hosts, until the member is back. Commands that declare no interruption stay in lockstep: see {@code CommandTurn}.
 *
 * <p>A leader whose handover rewrites configuration files is held back before its first change instead. Once the others
 * have passed their last interruption, it hands over and catches up with them.
 *
 * <p>In a resumed run, hosts that had run ahead do so again, so that every host is where it was at the kill before
 * anything new happens. Other hosts that will start a stopped member advance to that task before the first wave.
 */
final class BatchSchedule {
    /** Hosts that failed at a task; the batch stops there. */
    record Failures(int task, Map<String, Failure> byHost) {}

    interface Factory {
        BatchSchedule create(PlayGuards guards, List<String> hosts);
    }

    private final PlayGuards guards;
    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final HostTaskRun.Factory tasks;
    private final Play play;
    private final List<String> hosts;
    private final BatchInterruptions interruptions;

    private final Map<String, BlockFlow> flows = new HashMap<>();

    private final Set<Integer> doneOnce = new HashSet<>();
    private final Set<String> ranAhead = new HashSet<>();
    private final Map<String, HostTaskRun> deferred = new ConcurrentHashMap<>();

    BatchSchedule(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            HostTaskRun.Factory tasks,
            PlayGuards guards,
            List<String> hosts) {
        this.guards = guards;
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.tasks = tasks;
        this.play = guards.play();
        this.hosts = hosts;
        this.interruptions = new BatchInterruptions(guards.plan().turns());
        hosts.forEach(host -> flows.put(host, new BlockFlow(play.tasks(), 0)));
    }

    private BlockFlow flow(String host) {
        return Objects.requireNonNull(flows.get(host));
    }

    Optional<Failures> run() throws InterruptedException {
        if (hosts.size() == 1) {
            interruptions.release(hosts);
        }
        for (int task = 0; task < play.tasks().size(); task++) {
            Optional<Failures> failures = advance(hosts, task);
            while (failures.isEmpty() && !heldBack().isEmpty() && !hasInterruptionAfter(task)) {
                failures = catchUp(nextWave(heldBack()), task);
            }
            if (failures.isPresent()) {
                return failures;
            }
        }
        return Optional.empty();
    }

    /** Runs a task on those of the hosts that have reached it: together, and then in waves where it interrupts a member. */
    private Optional<Failures> advance(List<String> group, int task) throws InterruptedException {
        List<String> due = at(task, group);
        interruptions.admit(List.of());
        Optional<Failures> failures = due.size() == 1 ? runWave(due, task) : runInLockstep(due, task);
        if (failures.isEmpty() && !queuedAt(task).isEmpty()) {
            failures = startStoppedMembers();
        }
        while (failures.isEmpty() && !queuedAt(task).isEmpty()) {
            failures = runWave(nextWave(queuedAt(task)), task);
        }
        return failures;
    }

    private List<String> at(int task, List<String> group) {
        return group.stream()
                .filter(host -> flow(host).next() == task && !interruptions.isHeldBack(host))
                .toList();
    }

    private List<String> queuedAt(int task) {
        return at(task, hosts).stream().filter(deferred::containsKey).toList();
    }

    private List<String> heldBack() {
        return hosts.stream().filter(interruptions::isHeldBack).toList();
    }

    /** Whether a host that is not held back may have an edit that waits for a later restart. */
    private boolean hasInterruptionAfter(int task) {
        return guards.plan().rewritingMembers().stream()
                .anyMatch(member -> flows.containsKey(member.host())
                        && !interruptions.isHeldBack(member.host())
                        && member.tasks().getLast() > task);
    }

    /** Releases the hosts of leaders, and runs their tasks up to and including the given one. */
    private Optional<Failures> catchUp(List<String> leaders, int lastTask) throws InterruptedException {
        Optional<Failures> failures = startStoppedMembers();
        interruptions.release(leaders);
        for (int task = 0; task <= lastTask && failures.isEmpty(); task++) {
            failures = advance(leaders, task);
        }
        return failures;
    }

    /** Whether a host has finished every task of the play. */
    boolean isDone(String host) {
        return flow(host).next() == play.tasks().size();
    }

    /** Returns the blocks whose {@code always} is due on a host that has stopped. */
    List<BatchFailure.OpenBlock> openBlocks(String host, boolean failed) {
        int next = flow(host).next();
        boolean began = failed
                || log.ledger().open(host).stream()
                        .anyMatch(entry -> entry.place().isInTask(guards.plan().number(), next));
        return flow(host).openBlocks(began, failed);
    }

    /** Runs the rest of a block's {@code always} on one host, after a failure. Returns its own failure. */
    Optional<Failure> runAlways(String host, BatchFailure.OpenBlock block) throws InterruptedException {
        List<String> alone = List.of(host);
        flows.put(host, new BlockFlow(play.tasks(), block.always()));
        interruptions.admit(alone);
        control.prompts().beginBatch(alone);
        while (flow(host).next() < block.end()) {
            Optional<Failures> failures = runTask(alone, flow(host).next());
            if (failures.isPresent()) {
                return Optional.ofNullable(failures.get().byHost().get(host));
            }
        }
        return Optional.empty();
    }

    private Optional<Failures> runInLockstep(List<String> due, int task) throws InterruptedException {
        Optional<Failures> failures = runTask(due, task);
        // Only a recorded change or a command can have taken a member down here; any other act would have been
        // deferred.
        List<String> ahead = due.stream()
                .filter(host -> flow(host).next() > task && !isDone(host) && hasMemberDown(host, task))
                .sorted(Comparator.comparing(this::isStillDown))
                .toList();
        for (String host : ahead) {
            if (failures.isEmpty() || !isStillDown(host)) {
                ranAhead.add(host);
                Optional<Failures> own = runWave(List.of(host), flow(host).next());
                failures = failures.or(() -> own);
            }
        }
        return failures;
    }

    private boolean isStillDown(String host) {
        return !log.ledger().awaited(host).isEmpty();
    }

    private Optional<Failures> startStoppedMembers() throws InterruptedException {
        for (String host : hosts) {
            while (!ranAhead.contains(host)
                    && !deferred.containsKey(host)
                    && flow(host).next() <= guards.planned().lastStart(host)) {
                Optional<Failures> failures = runWave(List.of(host), flow(host).next());
                if (failures.isPresent()) {
                    return failures;
                }
            }
        }
        return Optional.empty();
    }

    private List<String> nextWave(List<String> waiting) throws InterruptedException {
        boolean keepsOrder = waiting.size() == 1 || play.strategy().keepsOrder();
        Leaders leaders = guards.leaders(keepsOrder ? List.of() : waiting, interruptions::requestedBy);
        List<String> followersFirst =
                waiting.stream().sorted(Comparator.comparingInt(leaders::rank)).toList();
        List<String> wave = new ArrayList<>();
        List<AffectedMember> taken = new ArrayList<>();
        for (String host : followersFirst) {
            List<AffectedMember> members = interruptions.requestedBy(host);
            if (members.stream().noneMatch(member -> taken.stream().anyMatch(member::mayShareClusterWith))) {
                wave.add(host);
                taken.addAll(members);
            }
        }
        return wave;
    }

    private Optional<Failures> runWave(List<String> wave, int firstTask) throws InterruptedException {
        interruptions.admit(wave);
        List<String> running = wave;
        for (int task = firstTask; task < play.tasks().size() && !running.isEmpty(); task++) {
            int number = task;
            Optional<Failures> failures = runTask(
                    running.stream().filter(host -> flow(host).next() == number).toList(), task);
            if (failures.isPresent()) {
                return failures;
            }
            running =
                    running.stream().filter(host -> hasMemberDown(host, number)).toList();
        }
        return Optional.empty();
    }

    /** Whether a task up to this one has taken down a member that was not back when this one ended. */
    private boolean hasMemberDown(String host, int task) {
        Predicate<Entry> upToTask = entry ->
                entry.place().play() == guards.plan().number() && entry.place().task() <= task;
        if (log.ledger().awaited(host).stream().anyMatch(upToTask)) {
            return true;
        }
        // The ledger of a resumed run already has the later task that brought the member back.
        return log.ledger().entries(host).reversed().stream()
                .filter(upToTask.and(entry -> !entry.has(Entry.Mark.OUTDATED)))
                .takeWhile(entry -> !entry.has(Entry.Mark.MEMBER_RETURNED))
                .anyMatch(entry ->
                        !log.ledger().isOwn(entry) && !entry.interruptions().isEmpty());
    }

    private Optional<Failures> runTask(List<String> due, int number) throws InterruptedException {
        control.stop().check();
        Task task = play.tasks().get(number);
        due.stream()
                .filter(host -> !deferred.containsKey(host))
                .forEach(host -> IncludeConditionEvaluator.enter(play, number, inputs.host(host), inputs.values()));
        List<String> executors = task.runOnce() ? once(task, number, due) : inTurnOrder(task, due);
        Parallel parallel = task.throttle().isPresent()
                ? new Parallel(
                        Math.min(task.throttle().getAsInt(), control.settings().forks()))
                : control.parallel();
        List<HostResult> results = parallel.each(executors, host -> runOn(host, task, number));
        Map<String, HostResult> resultByHost = new HashMap<>();
        IntStream.range(0, executors.size()).forEach(i -> resultByHost.put(executors.get(i), results.get(i)));
        Map<String, Failure> failed = new LinkedHashMap<>();
        boolean stopped = false;
        for (String host : due) {
            // All hosts share the outcome of a `run_once` task if it is rescued.
            HostResult shared = results.stream()
                    .filter(result -> task.runOnce()
                            && result instanceof HostResult.Rescuable
                            && flow(host).canRescue())
                    .findFirst()
                    .orElseGet(HostResult.Succeeded::new);
            switch (resultByHost.getOrDefault(host, shared)) {
                case HostResult.Succeeded _ -> {
                    flow(host).succeeded();
                    checkMembers(host).ifPresent(failure -> failed.put(host, failure));
                }
                case HostResult.Rescuable(var _, var values)
                when flow(host).canRescue() -> {
                    values.forEach((name, value) -> inputs.values().put(host, name, value));
                    flow(host).rescue();
                    reportRescue(host, number);
                }
                case HostResult.Rescuable(Failure failure, var _) -> failed.put(host, failure);
                case HostResult.Failed result -> failed.put(host, result.failure());
                case HostResult.Deferred _ -> {}
                case HostResult.Stopped _ -> stopped = true;
            }
        }
        if (failed.isEmpty() && stopped) {
            throw new InterruptedException();
        }
        return failed.isEmpty() ? Optional.empty() : Optional.of(new Failures(number, failed));
    }

    private List<String> inTurnOrder(Task task, List<String> due) {
        boolean takesTurns = !guards.plan().turns().isEmpty()
                && task.delegateTo().isEmpty()
                && inputs.calls().modules().module(task.module()).mayDisruptAnything(task.argumentSources());
        return takesTurns ? interruptions.turns().begin(due) : due;
    }

    private void reportRescue(String host, int task) {
        Place place = new Place(
                guards.plan().number(),
                task,
                0,
                host,
                guards.plan().tasks().get(task).title());
        log.progress(place, "the failure is handled by `rescue`");
    }

    /**
     * Selects the host that runs a {@code run_once} task. Returns an empty list if the task has already run in this
     * batch.
     */
    private List<String> once(Task task, int number, List<String> due) {
        if (due.isEmpty() || doneOnce.contains(number)) {
            return List.of();
        }
        return List.of(inputs.calls()
                .runOnceHost(play, task, due.stream().map(inputs::host).toList(), inputs.values())
                .name());
    }

    /**
     * Fails a host that finishes the play while a member is down that should be back. After a rescue, that includes a
     * stopped member, because the task that starts it may have been skipped.
     */
    private Optional<Failure> checkMembers(String host) {
        if (!isDone(host) || log.ledger().isHandlingFailure(host)) {
            return Optional.empty();
        }
        for (Entry entry : log.ledger().awaited(host)) {
            for (Interruption interruption : entry.interruptions()) {
                if (entry.place().play() <= guards.plan().number()
                        && interruption.down()
                        && (interruption.temporary() || flow(host).hasRescued())) {
                    Interruption.Member member = interruption.member();
                    Failure failure = Failure.of(
                                    Failure.Kind.FAILED, member.service() + " did not come back on " + member.host())
                            .why("it was down at the end of the play")
                            .help("see the log of " + member.unit()
                                    + " on that host; after a reboot, check that the unit is enabled");
                    log.emit(new Event.TaskFailed(log.now(), entry.place(), failure));
                    return Optional.of(failure);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Runs a task on one host. Errors are returned rather than thrown, so that one host cannot abort the others in
     * the middle of a task.
     */
    private HostResult runOn(String host, Task task, int number) {
        HostTaskRun run = Objects.requireNonNullElseGet(
                deferred.remove(host), () -> tasks.create(guards, interruptions, task, number, host));
        try {
            HostResult result = run.run();
            if (result instanceof HostResult.Deferred) {
                deferred.put(host, run);
            } else if (!(result instanceof HostResult.Stopped)) {
                if (task.runOnce() && result instanceof HostResult.Succeeded) {
                    doneOnce.add(number);
                }
                for (String recipient : task.runOnce() ? hosts : List.of(host)) {
                    run.learnedValues().forEach((name, value) -> inputs.values().put(recipient, name, value));
                }
            }
            return result instanceof HostResult.Failed failed && run.isRescuable()
                    ? new HostResult.Rescuable(failed.failure(), run.failureVariables())
                    : result;
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        } finally {
            interruptions.turns().pass(host);
        }
    }
}
