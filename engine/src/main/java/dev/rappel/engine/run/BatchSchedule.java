package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.order.BlockFlow;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.HostTaskRun;
import dev.rappel.engine.run.task.TaskResult;
import dev.rappel.engine.text.Failure;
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
import java.util.function.Function;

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

    private record Ended(HostTaskRun run, TaskResult result) {
        boolean isRescuable() {
            return result instanceof TaskResult.Failed failed
                    && failed.recourse().mayTolerate();
        }
    }

    interface Factory {
        BatchSchedule create(int play, List<String> hosts);
    }

    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final Function<Place, HostTaskRun> tasks;
    private final EarlyHandover handover;
    private final BatchQueue queue;
    private final Play play;
    private final PlayPlan plan;
    private final List<String> hosts;
    private final Map<String, BlockFlow> flows = new HashMap<>();
    private final Set<Integer> doneOnce = new HashSet<>();
    private final Set<String> ranAhead = new HashSet<>();
    private final Map<String, HostTaskRun> deferred = new ConcurrentHashMap<>();

    BatchSchedule(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            Function<Place, HostTaskRun> tasks,
            EarlyHandover handover,
            BatchQueue queue) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.tasks = tasks;
        this.handover = handover;
        this.queue = queue;
        this.play = playbook.play(queue.play());
        this.plan = playbook.plan(queue.play());
        this.hosts = queue.hosts();
        hosts.forEach(host -> flows.put(host, new BlockFlow(play.tasks(), 0)));
    }

    private BlockFlow flow(String host) {
        return Objects.requireNonNull(flows.get(host));
    }

    Optional<Failures> run() throws InterruptedException {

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
        queue.admit(List.of());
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
                .filter(host -> flow(host).next() == task && !queue.isHeldBack(host))
                .toList();
    }

    private List<String> queuedAt(int task) {
        return at(task, hosts).stream().filter(deferred::containsKey).toList();
    }

    private List<String> heldBack() {
        return hosts.stream().filter(queue::isHeldBack).toList();
    }

    /** Whether a host that is not held back may have an edit that waits for a later restart. */
    private boolean hasInterruptionAfter(int task) {
        return hosts.stream()
                .filter(host -> !queue.isHeldBack(host))
                .anyMatch(host -> plan.rewritingMembersOn(host).stream()
                                .anyMatch(member -> member.tasks().getLast() > task)
                        || wasInterruptedAfter(host, task));
    }

    /** The plan of a resumed run lacks the finished interruptions, but the hosts had passed them before the kill. */
    private boolean wasInterruptedAfter(String host, int task) {
        return log.ledger().open(host).stream()
                .filter(entry ->
                        entry.place().play() == plan.number() && entry.place().task() > task)
                .flatMap(entry -> entry.interruptions().stream())
                .anyMatch(interruption -> !interruption.undeclared());
    }

    /** Releases the hosts of leaders, and runs their tasks up to and including the given one. */
    private Optional<Failures> catchUp(List<String> leaders, int lastTask) throws InterruptedException {
        Optional<Failures> failures = startStoppedMembers();
        queue.release(leaders);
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
                        .anyMatch(entry -> entry.place().isInTask(plan.number(), next));
        return flow(host).openBlocks(began, failed);
    }

    /** Runs the rest of a block's {@code always} on one host, after a failure. Returns its own failure. */
    Optional<Failure> runAlways(String host, BatchFailure.OpenBlock block) throws InterruptedException {
        List<String> alone = List.of(host);
        flows.put(host, new BlockFlow(play.tasks(), block.always()));
        queue.admit(alone);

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
        // Only a recorded change or a command can have taken a member down here; any other act was deferred.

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
                    && flow(host).next()
                            <= playbook.interruptions(plan.number()).lastStart(host)) {
                Optional<Failures> failures = runWave(List.of(host), flow(host).next());
                if (failures.isPresent()) {
                    return failures;
                }
            }
        }
        return Optional.empty();
    }

    private List<String> nextWave(List<String> queued) throws InterruptedException {
        return queue.nextWave(queued, play.strategy().keepsOrder());
    }

    private Optional<Failures> runWave(List<String> wave, int firstTask) throws InterruptedException {
        queue.admit(wave);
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

    private boolean hasMemberDown(String host, int task) {
        boolean downWhenPlanned = playbook.interruptions(plan.number()).first().contains(host);
        return log.ledger().hasMemberDownAfter(host, new TaskIndex(plan.number(), task), downWhenPlanned);
    }

    private Optional<Failures> runTask(List<String> due, int number) throws InterruptedException {
        control.checkStop();
        Task task = play.tasks().get(number);
        due.stream()
                .filter(host -> !deferred.containsKey(host))
                .forEach(host -> IncludeConditionEvaluator.enter(play, number, playbook.host(host), playbook.values()));
        if (number == 0 || !task.sections().equals(play.tasks().get(number - 1).sections())) {
            due.forEach(host -> recordDueBlocks(host, true));
        }
        List<String> executors = task.runOnce() ? once(task, number, due) : inTurnOrder(task, due);
        Map<String, Ended> ended = new ConcurrentHashMap<>();
        Parallel.SteadyWork<String, Boolean> work = host -> runOn(host, number, ended);
        List<Boolean> completed = task.throttle().isPresent()
                ? new Parallel(Math.min(
                                task.throttle().getAsInt(), control.settings().forks()))
                        .each(executors, work)
                : control.each(executors, work);
        Map<String, Failure> failed = new LinkedHashMap<>();
        // All hosts share the outcome of a `run_once` task if it is rescued.
        Optional<Ended> shared = ended.values().stream()
                .filter(one -> task.runOnce() && one.isRescuable())
                .findFirst();
        for (String host : due) {
            Optional<Ended> own = Optional.ofNullable(ended.get(host));
            if (own.or(() -> shared).filter(Ended::isRescuable).isPresent()
                    && flow(host).canRescue()) {
                rescue(host, number, own.or(() -> shared).orElseThrow().run());
            } else if (own.isPresent() && own.get().result() instanceof TaskResult.Failed result) {
                failed.put(host, result.failure());
            } else if (own.isPresent() || (task.runOnce() && !executors.contains(host))) {
                flow(host).succeeded();
                if (task.sections().stream().anyMatch(section -> section.part() == BlockSection.Part.ALWAYS)) {
                    recordDueBlocks(host, false);
                }
                checkMembers(host).ifPresent(failure -> failed.put(host, failure));
            }
        }
        if (failed.isEmpty() && completed.contains(false)) {
            throw new InterruptedException();
        }
        return failed.isEmpty() ? Optional.empty() : Optional.of(new Failures(number, failed));
    }

    /** Journals which {@code always} tasks are due, for an {@code undo} after a stop. */
    private void recordDueBlocks(String host, boolean began) {
        List<BatchFailure.OpenBlock> open = flow(host).openBlocks(began, false);
        boolean unchanged =
                open.equals(log.ledger().due(host).map(Ledger.DueBlocks::blocks).orElse(List.of()));
        // A resumed run has yet to get to the block in which it was stopped.
        if (!unchanged && (!began || !open.isEmpty())) {
            log.emit(new Event.BlocksDue(log.now(), host, plan.number(), open));
        }
    }

    private List<String> inTurnOrder(Task task, List<String> due) {
        boolean takesTurns = !plan.turns().isEmpty()
                && task.delegateTo().isEmpty()
                && playbook.module(task).mayDisruptAnything(task.argumentSources());
        return takesTurns ? queue.beginTurns(due) : due;
    }

    private void rescue(String host, int task, HostTaskRun failed) {
        failed.failureVariables().forEach((name, value) -> playbook.values().put(host, name, value));
        flow(host).rescue();
        log.progress(
                new Place(plan.number(), task, 0, host, plan.tasks().get(task).title()),
                "the failure is handled by `rescue`");
    }

    /**
     * Selects the host that runs a {@code run_once} task. Returns an empty list if the task has already run in this
     * batch.
     */
    private List<String> once(Task task, int number, List<String> due) {
        if (due.isEmpty() || doneOnce.contains(number)) {
            return List.of();
        }
        return List.of(playbook.runOnceHost(plan.number(), task, due));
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
                if (entry.place().play() <= plan.number()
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
     * Runs a task on one host, and any handover that it may perform at once.
     *
     * @param ended receives the task unless it is deferred
     * @return false after a stop request, which is not thrown so that it cannot abort the other hosts' acts
     */
    private boolean runOn(String host, int number, Map<String, Ended> ended) {
        HostTaskRun run = Objects.requireNonNullElseGet(
                deferred.remove(host), () -> tasks.apply(new Place(plan.number(), number, 0, host, "")));
        try {
            TaskResult result = run.run(queue);
            while (queue.mayHandOver(host)) {
                try {
                    handover.perform(queue.takeHandovers(host));
                    result = run.run(queue);
                } catch (Failure failure) {
                    result = run.fail(failure);
                }
            }
            if (result instanceof TaskResult.Deferred) {
                deferred.put(host, run);
                return true;
            }
            boolean once = play.tasks().get(number).runOnce();
            if (once && result instanceof TaskResult.Succeeded) {
                doneOnce.add(number);
            }
            for (String recipient : once ? hosts : List.of(host)) {
                run.learnedValues().forEach((name, value) -> playbook.values().put(recipient, name, value));
            }
            ended.put(host, new Ended(run, result));
            return true;
        } catch (InterruptedException stopped) {
            return false;
        } finally {
            queue.passTurn(host);
        }
    }
}
