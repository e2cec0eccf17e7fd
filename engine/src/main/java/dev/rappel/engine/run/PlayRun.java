package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.approval.Approvals;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.PlannedInterruptions;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.guard.UnloadedEdits;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one play: partitions in parallel, and the batches of each partition in sequence. When one
 * partition fails, the others finish their current batch.
 */
final class PlayRun {
    /**
     * How many recently finished hosts have their services checked before the next batch. Most
     * crashes happen soon after a start; all hosts are checked at the end of the play.
     */
    private static final int RECENT_HOSTS = 20;

    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final Hosts connections;
    private final RunGuards runGuards;
    private final Approvals approvals;
    private final BatchRunner batchRunner;
    private final List<Play> plays;
    private final Play play;
    private final PlayPlan plan;
    private final PlannedInterruptions planned;
    private final HostPartitions partitions;

    /** The changes that a killed run has left open, which this run soaks as its own. */
    private final Set<Long> carriedOpen;

    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicInteger batches = new AtomicInteger();

    /**
     * @param plays the plays up to and including this one
     */
    PlayRun(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            Hosts connections,
            RunGuards runGuards,
            Approvals approvals,
            BatchRunner batchRunner,
            List<Play> plays,
            PlayPlan plan) {
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.connections = connections;
        this.runGuards = runGuards;
        this.approvals = approvals;
        this.batchRunner = batchRunner;
        this.plays = List.copyOf(plays);
        this.play = plays.getLast();
        this.plan = plan;
        this.planned = new PlannedInterruptions(play, plan, inputs.calls().modules());
        this.partitions = HostPartitions.of(play, inputs.inventory(), inputs.values());
        this.carriedOpen = log.state().plan().resumed().entries().stream()
                .filter(Entry::isOpen)
                .map(Entry::id)
                .collect(Collectors.toSet());
    }

    /** The result of a partition. */
    private record PartitionResult(List<HostFailure> failures, boolean stopped) {}

    List<HostFailure> run() throws InterruptedException {
        log.emit(new Event.PlayStarted(log.now(), plan.number(), plan.title(), play.hosts(), plan.rolls()));
        runGuards.use(guards(
                partitions.names().isEmpty()
                        ? List.of()
                        : partitions.hosts(partitions.names().getFirst())));
        if (plan.rolls()) {
            recordBaselines();
        }
        List<PartitionResult> results =
                new Parallel(play.strategy().parallel()).each(partitions.names(), this::runPartition);
        List<HostFailure> wrong =
                results.stream().flatMap(e -> e.failures().stream()).toList();
        if (wrong.isEmpty() && results.stream().anyMatch(PartitionResult::stopped)) {
            throw new InterruptedException();
        }
        wrong = wrong.isEmpty() ? ended(play.hosts()) : wrong;
        return wrong.isEmpty() ? findRevertedEdits() : wrong;
    }

    private List<HostFailure> findRevertedEdits() throws InterruptedException {
        UnloadedEdits edits = new UnloadedEdits(log, runGuards, runGuards.of(plan.number()));
        List<HostFailure> failures = new ArrayList<>();
        for (String host : play.hosts()) {
            edits.afterPlay(host)
                    .ifPresent(failure ->
                            failures.add(new HostFailure(host, log.secrets().mask(failure), Optional.empty(), false)));
        }
        return failures;
    }

    private void recordBaselines() throws InterruptedException {
        List<String> changed = play.hosts().stream()
                .filter(host -> !log.ownChangesOn(host).isEmpty())
                .toList();
        var _ = control.parallel().each(changed, host -> {
            approvals
                    .precheck(play, plan, partitions, inputs.host(host))
                    .beforeWait(new Place(plan.number(), 0, 0, host, plan.title()));
            return host;
        });
    }

    private PartitionResult runPartition(String partition) {
        try {
            List<HostFailure> wrong = batches(partition);
            if (!wrong.isEmpty()) {
                failed.set(true);
            }
            return new PartitionResult(wrong, false);
        } catch (Failure undecided) {
            failed.set(true);
            Failure shown = log.secrets().mask(undecided);
            return new PartitionResult(
                    List.of(new HostFailure(name(partition), shown, Optional.empty(), false)), false);
        } catch (InterruptedException stopped) {
            return new PartitionResult(List.of(), true);
        }
    }

    private String name(String partition) {
        return partition.isEmpty() ? plan.title() : partition;
    }

    private List<HostFailure> batches(String partition) throws Failure, InterruptedException {
        try (EarlyUpload earlyUpload = new EarlyUpload(log, control, inputs, connections, play, plan)) {
            return batches(partition, earlyUpload);
        }
    }

    private List<HostFailure> batches(String partition, EarlyUpload earlyUpload) throws Failure, InterruptedException {
        List<String> all = partitions.hosts(partition);
        PlayGuards guards = guards(all);
        LeaderLastOrder leaderLast = new LeaderLastOrder(control, inputs, guards);
        List<String> remaining = new ArrayList<>(plan.rolls() ? leaderLast.initial(all) : all);
        List<String> done = new ArrayList<>();
        Deque<List<String>> pinned = pinnedBatches(all);
        Strategy strategy = play.strategy();
        HostOrderFactsRefresh facts = new HostOrderFactsRefresh(control, inputs, plays, guards);
        for (int number = 0; !remaining.isEmpty(); number++) {
            control.stop().check();
            if (failed.get()) {
                return List.of();
            }
            List<String> resumed = pinned.isEmpty() ? List.of() : pinned.remove();
            int size = resumed.isEmpty() ? strategy.next(number, all.size(), remaining.size()) : resumed.size();
            List<String> order =
                    strategy.rolls() ? decide(partition, remaining, resumed, facts, leaderLast, size) : remaining;
            List<String> batch = List.copyOf(order.subList(0, size));
            if (number > 0 && strategy.confirm()) {
                confirm(batch);
            }
            earlyUpload.await(batch);
            earlyUpload.begin(nextBatch(order, number, batch.size(), all.size()));
            List<HostFailure> wrong = batch(guards, partition, batch);
            if (!wrong.isEmpty()) {
                return wrong;
            }
            remaining.removeAll(batch);
            done.addAll(batch);
            wrong = soak(batch);
            if (wrong.isEmpty() && !remaining.isEmpty()) {
                int window = Math.max(batch.size(), RECENT_HOSTS);
                wrong = ended(done.subList(Math.max(0, done.size() - window), done.size()));
            }
            if (!wrong.isEmpty()) {
                return wrong;
            }
        }
        return List.of();
    }

    /** Returns the batches of a killed run, so that the same hosts succeed or fail together. */
    private Deque<List<String>> pinnedBatches(List<String> partition) {
        Set<String> unassigned = new HashSet<>(play.strategy().rolls() ? partition : List.of());
        Deque<List<String>> pinned = new ArrayDeque<>();
        int largest = play.strategy().batches(partition).stream()
                .mapToInt(List::size)
                .max()
                .orElse(0);
        for (List<String> recorded : log.state().plan().resumed().pinnedBatches(plan.number())) {
            // The play may have been edited to change fewer hosts at once.
            if (unassigned.containsAll(recorded) && recorded.size() <= largest) {
                recorded.forEach(unassigned::remove);
                pinned.add(recorded);
            }
        }
        return pinned;
    }

    /**
     * Monitors a batch for the strategy's soak time. The last batch is monitored too, because it may be the only one.
     * Unchanged batches are skipped, so that a repeated run quickly reaches the point where the previous run stopped.
     *
     * @return the hosts that became unreachable
     */
    private List<HostFailure> soak(List<String> batch) throws InterruptedException {
        Duration soak = play.strategy().soak();
        return soak.isZero() || batch.stream().noneMatch(this::isChanged)
                ? List.of()
                : new SoakTime(log, control, connections, plan.number()).watch(batch, soak);
    }

    private boolean isChanged(String host) {
        return log.ledger().entries(host).stream()
                .filter(change -> log.ledger().isOwn(change) || carriedOpen.contains(change.id()))
                .anyMatch(change -> change.place().play() == plan.number());
    }

    private List<HostFailure> ended(List<String> hosts) throws InterruptedException {
        return batchRunner.rollBackCrashedServices(guards(hosts), hosts);
    }

    private PlayGuards guards(List<String> partition) {
        return runGuards.create(play, plan, planned, partitions, play.strategy().isSerial(partition.size()));
    }

    /** Returns the next batch, assuming that the order does not change. */
    private List<String> nextBatch(List<String> order, int number, int size, int all) {
        int remaining = order.size() - size;
        return order.subList(size, size + play.strategy().next(number + 1, all, remaining));
    }

    private List<String> decide(
            String partition,
            List<String> remaining,
            List<String> resumed,
            HostOrderFactsRefresh facts,
            LeaderLastOrder leaderLast,
            int batchSize)
            throws Failure, InterruptedException {
        facts.refresh(remaining);
        StrategyHostSorter.Decided decided =
                new StrategyHostSorter(inputs.inventory()).decide(play, remaining, inputs.values());
        List<String> order = Stream.concat(resumed.stream(), leaderLast.apply(decided, batchSize).stream())
                .distinct()
                .toList();
        log.emit(new Event.OrderDecided(log.now(), plan.number(), shown(partition), order, decided.last()));
        return order;
    }

    private static Optional<String> shown(String partition) {
        return partition.isEmpty() ? Optional.empty() : Optional.of(partition);
    }

    private List<HostFailure> batch(PlayGuards guards, String partition, List<String> hosts)
            throws InterruptedException {
        int number = batches.getAndIncrement();
        TimeSource.Stopwatch watch = control.time().stopwatch();
        Instant start = log.now();
        log.emit(new Event.BatchStarted(start, plan.number(), shown(partition), number, hosts));
        List<HostFailure> wrong = List.of();
        boolean succeeded = false;
        try {
            wrong = batchRunner.run(guards, hosts);
            succeeded = wrong.isEmpty();
        } finally {
            reportBackgroundTasks();
            log.emit(new Event.BatchEnded(log.now(), plan.number(), number, hosts, watch.elapsed(), succeeded));
        }
        return wrong;
    }

    /** Reports the state of the background tasks, once for each batch. */
    private void reportBackgroundTasks() {
        control.background()
                .lines()
                .forEach((name, line) -> log.progress(
                        new Place(plan.number(), 0, 0, "", name), log.secrets().mask(line)));
    }

    private void confirm(List<String> batch) throws Failure, InterruptedException {
        Optional<String> answer = control.stop()
                .interruptibly(() -> control.settings()
                        .prompt()
                        .answer("Continue with " + String.join(", ", batch) + "? [y/N]", Optional.empty()));
        String reply = answer.orElse("").strip().toLowerCase(java.util.Locale.ROOT);
        log.emit(new Event.BatchConfirmed(log.now(), plan.number(), batch, isYes(reply)));
        if (!isYes(reply)) {
            throw Failure.of(
                    Failure.Kind.INTERRUPTED, "stopped before " + String.join(", ", batch) + " at your request");
        }
    }

    private static boolean isYes(String reply) {
        return reply.equals("y") || reply.equals("yes");
    }
}
