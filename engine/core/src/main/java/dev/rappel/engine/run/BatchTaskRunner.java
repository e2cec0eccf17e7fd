package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.order.BlockFlow;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.guard.Wait;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.HostTaskRun;
import dev.rappel.engine.run.task.TaskResult;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.text.Failure;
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
 * Runs one task at a time on hosts of a batch, and tracks each host's position in the play. It implements {@code
 * run_once}, {@code throttle}, {@code rescue} and {@code always}; the {@link BatchSchedule} decides the order.
 */
final class BatchTaskRunner {

    private record Waiting(HostTaskRun run, Wait reason) {}

    private record Ended(HostTaskRun run, TaskResult result) {
        boolean isRescuable() {
            return result instanceof TaskResult.Failed failed
                    && failed.recourse().mayTolerate();
        }
    }

    interface Factory {
        BatchTaskRunner create(int play, List<String> hosts);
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
    private boolean inHook;
    private final Set<Integer> doneOnce = new HashSet<>();
    private final Map<String, Waiting> deferred = new ConcurrentHashMap<>();

    BatchTaskRunner(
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
        hosts.forEach(host -> flows.put(host, new BlockFlow(play.body(), 0)));
    }

    private BlockFlow flow(String host) {
        return Objects.requireNonNull(flows.get(host));
    }

    BatchQueue queue() {
        return queue;
    }

    /** Returns the index of the task that a host runs next. */
    int nextTask(String host) {
        return flow(host).next();
    }

    /** Whether a host has begun its next task, and must wait before it interrupts a member or hands over. */
    boolean isDeferred(String host) {
        return deferred.containsKey(host);
    }

    /** Whether a host has finished every task of the play. */
    boolean isDone(String host) {
        return flow(host).next() == play.body().size();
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
        return runRange(host, block.always(), block.end());
    }

    /** Runs a hook on one host, and after a failure the {@code always} of its blocks. Returns the first failure. */
    Optional<Failure> runHook(String host, Hook hook) throws InterruptedException {
        List<Integer> indexes = play.indexesOf(hook);
        inHook = true;
        control.beginBatch(List.of(host));
        Optional<Failure> failure =
                indexes.isEmpty() ? Optional.empty() : runRange(host, indexes.getFirst(), indexes.getLast() + 1);
        if (failure.isPresent()) {
            for (BatchFailure.OpenBlock block : openBlocks(host, true)) {
                var _ = runAlways(host, block);
            }
        }
        return failure;
    }

    private Optional<Failure> runRange(String host, int from, int end) throws InterruptedException {
        List<String> alone = List.of(host);
        flows.put(host, new BlockFlow(play.tasks(), from));
        queue.admit(alone);
        while (flow(host).next() < end) {
            if (run(alone, flow(host).next()) instanceof Ending.Failed failed) {
                return Optional.ofNullable(failed.byHost().get(host));
            }
        }
        return Optional.empty();
    }

    /** Runs a task on hosts that have reached it. A host that is deferred stays at the task. */
    Ending run(List<String> due, int number) throws InterruptedException {
        Ending ending = runTask(due, number);
        // A play with hooks has one host in each batch.
        Waiting waiting = due.isEmpty() ? null : deferred.get(due.getFirst());
        if (!ending.goesOn() || waiting == null || !(waiting.reason() instanceof Wait.ForBeforeHook)) {
            return ending;
        }
        String host = due.getFirst();
        BatchTaskRunner own = new BatchTaskRunner(log, control, playbook, tasks, handover, queue);
        Optional<Failure> unprepared = new HookRun(log, control, playbook, own, host).before();
        return unprepared.isPresent() ? Ending.at(number, Map.of(host, unprepared.get())) : runTask(due, number);
    }

    private Ending runTask(List<String> due, int number) throws InterruptedException {
        control.checkStop(due);
        Task task = play.tasks().get(number);
        due.stream()
                .filter(host -> !deferred.containsKey(host))
                .forEach(host -> IncludeConditionEvaluator.enter(play, number, playbook.host(host), playbook.values()));
        if (number == 0 || !task.sections().equals(play.tasks().get(number - 1).sections())) {
            due.forEach(host -> recordDueBlocks(host, true));
        }
        List<String> executors = task.runOnce() ? once(task, number, due) : inTurnOrder(task, due);
        Map<String, Ended> ended = new ConcurrentHashMap<>();
        Parallel.SteadyWork<String, Boolean> work = host -> control.forHost(host, () -> runOn(host, number, ended));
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
        // A failure takes precedence over a stop request, so that the failed host is still rolled back.
        if (failed.isEmpty() && completed.contains(false)) {
            throw new InterruptedException();
        }
        return Ending.at(number, failed);
    }

    /** Journals which {@code always} tasks are due, for an {@code undo} after a stop. */
    private void recordDueBlocks(String host, boolean began) {
        if (inHook) {
            return; // The stage of its hooks says what is due.
        }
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
        Waiting waiting = deferred.remove(host);
        HostTaskRun run = waiting != null ? waiting.run() : tasks.apply(new Place(plan.number(), number, 0, host, ""));
        try {
            TaskResult result = run.run(queue);
            while (result instanceof TaskResult.Deferred(Wait.ForHandover(var handovers))) {
                try {
                    handover.perform(handovers);
                    result = run.run(queue);
                } catch (Failure failure) {
                    result = run.fail(failure);
                }
            }
            if (result instanceof TaskResult.Deferred(Wait reason)) {
                deferred.put(host, new Waiting(run, reason));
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
