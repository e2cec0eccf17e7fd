package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Runs a play: partitions in parallel, and the batches of each partition in sequence. When one partition fails, the
 * others finish their current batch.
 */
record PlayRunner(
        RunLog log,
        RunControl control,
        RunPlaybook playbook,
        RunHosts hosts,
        LiveOrder order,
        BatchRunner batches,
        BetweenTurns between) {
    /**
     * How many recently finished hosts have their services checked before the next batch. Most crashes happen soon
     * after a start; all hosts are checked at the end of the play.
     */
    static final int RECENT_HOSTS = 20;

    /** What the partitions of a play share. */
    private record Roll(
            int play, Strategy strategy, AtomicInteger batches, AtomicBoolean failed, AtomicBoolean stopped) {}

    /** Returns the hosts that have failed. */
    List<HostFailure> run(int number) throws InterruptedException {
        Play play = playbook.play(number);
        List<HostFailure> unfinished = between.hooks().beforePlay(number);
        if (!unfinished.isEmpty()) {
            return unfinished;
        }
        Roll roll = new Roll(number, play.strategy(), new AtomicInteger(), new AtomicBoolean(), new AtomicBoolean());
        List<HostFailure> failures = new Parallel(play.strategy().parallel())
                .each(playbook.partitions(number).names(), partition -> runPartition(roll, partition)).stream()
                        .flatMap(List::stream)
                        .toList();
        if (failures.isEmpty() && roll.stopped().get()) {
            throw new InterruptedException();
        }
        return failures.isEmpty() && !new ResumedPlay(log, playbook, number).isBehind()
                ? batches.rollBackCrashed(number, play.hosts())
                : failures;
    }

    private List<HostFailure> runPartition(Roll roll, String partition) {
        List<HostFailure> failures = List.of();
        try (EarlyUpload uploads = new EarlyUpload(log, control, playbook, hosts, roll.play())) {
            failures = runBatches(roll, partition, uploads);
        } catch (Failure undecided) {
            String name = partition.isEmpty() ? playbook.plan(roll.play()).title() : partition;
            failures = List.of(new HostFailure(name, log.secrets().mask(undecided)));
        } catch (InterruptedException stopped) {
            roll.stopped().set(true);
        }
        roll.failed().compareAndSet(false, !failures.isEmpty());
        return failures;
    }

    private List<HostFailure> runBatches(Roll roll, String partition, EarlyUpload uploads)
            throws Failure, InterruptedException {
        int play = roll.play();
        Optional<String> name = Optional.of(partition).filter(Predicate.not(String::isEmpty));
        List<String> all = playbook.partitions(play).hosts(partition);
        HostOrder rules =
                HostOrder.of(roll.strategy(), all, playbook.plan().resumed().pinnedBatches(play));
        // The leaders of the plan start at the end, so that they need not be asked before every batch.
        List<String> remaining = new ArrayList<>(
                rules.with(Set.of(), playbook.interruptions(play).leaders())
                        .sort(new StrategyHostSorter.Decided(all, List.of())));
        List<String> done = new ArrayList<>();
        List<HostFailure> failures = List.of();
        ResumedPlay resumed = new ResumedPlay(log, playbook, play);
        boolean rechecked = resumed.isBehind();
        for (int number = 0;
                !remaining.isEmpty() && failures.isEmpty() && !roll.failed().get();
                number++) {
            control.checkStop();
            int size = rules.batchSize(number, all.size(), remaining.size());
            List<String> next = roll.strategy().rolls() ? order.next(play, name, rules, remaining, size) : remaining;
            boolean paced = roll.strategy().rolls() && number >= rules.resumed().size();
            List<String> batch = List.copyOf(
                    paced ? between.pacer().limitBatch(play, next.subList(0, size)) : next.subList(0, size));
            size = batch.size();
            // A resumed run passes through the batches that the killed run had finished. If a service there has crashed
            // since, a `state: started` task would need an act that the plan does not have, and be refused. So crashes
            // are looked for first, once, and roll their hosts back.
            if (!rechecked && number < rules.resumed().size() && batch.stream().allMatch(resumed::isSettled)) {
                rechecked = true;
                failures = batches.rollBackCrashed(
                        play,
                        rules.resumed().stream()
                                .flatMap(List::stream)
                                .filter(resumed::isSettled)
                                .toList());
                if (!failures.isEmpty()) {
                    break;
                }
            }
            between.begin(play, batch, number > 0);
            uploads.await(batch);
            uploads.begin(next.subList(size, size + rules.batchSize(number + 1, all.size(), next.size() - size)));
            failures = runBatch(roll, name, batch, uploads);
            remaining.removeAll(Set.copyOf(batch));
            done.addAll(batch);
            if (failures.isEmpty()) {
                failures = between.end(play, all, batch);
            }
            // A resumed run first gets to where the killed one was, and then checks the same hosts.
            boolean caughtUp = number + 1 >= rules.resumed().size() && !resumed.isBehind();
            if (failures.isEmpty() && !remaining.isEmpty() && caughtUp) {
                int from = Math.max(0, done.size() - Math.max(size, RECENT_HOSTS));
                failures = batches.rollBackCrashed(play, done.subList(from, done.size()));
            }
        }
        return failures;
    }

    private List<HostFailure> runBatch(Roll roll, Optional<String> partition, List<String> batch, EarlyUpload uploads)
            throws InterruptedException {
        int number = roll.batches().getAndIncrement();
        TimeSource.Stopwatch watch = control.stopwatch();
        Value names =
                new Value.ListValue(batch.stream().<Value>map(Value.Text::new).toList());
        batch.forEach(host -> playbook.values().put(host, BuiltInNames.BATCH, names));
        log.emit(new Event.BatchStarted(log.now(), roll.play(), partition, number, batch));
        boolean succeeded = false;
        try {
            List<HostFailure> failures = batches.run(roll.play(), batch, between.waves(), uploads);
            succeeded = failures.isEmpty();
            return failures;
        } finally {
            log.emit(new Event.BatchEnded(log.now(), roll.play(), number, batch, watch.elapsed(), succeeded));
        }
    }
}
