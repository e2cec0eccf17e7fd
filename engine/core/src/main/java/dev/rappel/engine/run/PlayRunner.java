package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.run.turn.Group;
import dev.rappel.engine.run.turn.Turns;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
        TurnHooks hooks,
        Turns turns) {
    /**
     * How many recently finished hosts have their services checked before the next batch. Most crashes happen soon
     * after a start; all hosts are checked at the end of the play.
     */
    static final int RECENT_HOSTS = 20;

    /** What the partitions of a play share. */
    private record Roll(
            int play, Strategy strategy, AtomicInteger batches, AtomicBoolean failed, AtomicBoolean stopped) {}

    Ending run(int number) throws InterruptedException {
        Play play = playbook.play(number);
        Ending unfinished = Ending.of(hooks.beforePlay(number));
        if (!unfinished.goesOn()) {
            return unfinished;
        }
        Roll roll = new Roll(number, play.strategy(), new AtomicInteger(), new AtomicBoolean(), new AtomicBoolean());
        List<Ending> endings = new Parallel(play.strategy().parallel())
                .each(playbook.partitions(number).names(), partition -> runPartition(roll, partition));
        if (roll.failed().get()) {
            return Ending.of(endings.stream()
                    .flatMap(
                            ending -> ending instanceof Ending.Failed failed ? failed.hosts().stream() : Stream.empty())
                    .toList());
        }
        Optional<Ending> halted =
                endings.stream().filter(ending -> !ending.goesOn()).findFirst();
        if (halted.isPresent()) {
            return halted.get();
        } else if (roll.stopped().get()) {
            throw new InterruptedException();
        }
        return turns.rules().isBehind(number) ? Ending.NEXT : batches.rollBackCrashed(number, play.hosts());
    }

    private Ending runPartition(Roll roll, String partition) {
        Ending ending = Ending.NEXT;
        try (EarlyUpload uploads = new EarlyUpload(log, control, playbook, hosts, roll.play())) {
            ending = runBatches(roll, partition, uploads);
        } catch (Failure undecided) {
            String name = partition.isEmpty() ? playbook.plan(roll.play()).title() : partition;
            ending = Ending.of(List.of(new HostFailure(name, log.secrets().mask(undecided))));
        } catch (InterruptedException stopped) {
            roll.stopped().set(true);
        }
        roll.failed().compareAndSet(false, ending instanceof Ending.Failed);
        return ending;
    }

    private Ending runBatches(Roll roll, String partition, EarlyUpload uploads) throws Failure, InterruptedException {
        int play = roll.play();
        boolean rolls = roll.strategy().rolls();
        Optional<String> name = Optional.of(partition).filter(Predicate.not(String::isEmpty));
        List<String> all = playbook.partitions(play).hosts(partition);
        HostOrder rules =
                HostOrder.of(roll.strategy(), all, playbook.plan().resumed().pinnedBatches(play));
        PartitionBatches queue =
                new PartitionBatches(rules, all, playbook.interruptions(play).leaders());
        // A resumed run passes through the batches that the killed run had finished. If a service there has crashed
        // since, a `state: started` task would need an act that the plan does not have, and be refused. So crashes
        // are looked for first, once, and roll their hosts back.
        boolean owesCrashCheck = !turns.rules().isBehind(play);
        Ending ending = Ending.NEXT;
        while (!queue.remaining().isEmpty() && ending.goesOn() && !roll.failed().get()) {
            control.checkStop();
            PartitionBatches.Batch batch = rolls
                    ? queue.take(
                            order.next(play, name, rules, queue.remaining(), queue.nextSize()),
                            hosts -> turns.limit(Group.Kind.BATCH, play, hosts))
                    : queue.take(queue.remaining(), UnaryOperator.identity());
            if (owesCrashCheck
                    && batch.isPinned()
                    && settled(play, batch.hosts()).equals(batch.hosts())) {
                owesCrashCheck = false;
                List<String> earlier =
                        rules.resumed().stream().flatMap(List::stream).toList();
                ending = batches.rollBackCrashed(play, settled(play, earlier));
            }
            if (ending.goesOn()) {
                Group group = new Group(Group.Kind.BATCH, play, batch.hosts(), all, batch.isFirst());
                ending = turns.take(group, work(roll, name, batch, uploads));
            }
        }
        return ending;
    }

    private List<String> settled(int play, List<String> hosts) {
        return hosts.stream()
                .filter(host -> turns.rules().isSettled(play, host))
                .toList();
    }

    private Turns.Work work(Roll roll, Optional<String> partition, PartitionBatches.Batch batch, EarlyUpload uploads) {
        return new Turns.Work() {
            @Override
            public Ending run() throws InterruptedException {
                uploads.await(batch.hosts());
                uploads.begin(batch.following());
                return runBatch(roll, partition, batch.hosts(), uploads);
            }

            @Override
            public Ending checkCrashes(List<String> watched) throws InterruptedException {
                return turns.rules().isBehind(roll.play())
                        ? Ending.NEXT
                        : batches.rollBackCrashed(roll.play(), watched);
            }

            @Override
            public List<String> recentHosts() {
                return batch.recent();
            }
        };
    }

    private Ending runBatch(Roll roll, Optional<String> partition, List<String> batch, EarlyUpload uploads)
            throws InterruptedException {
        int number = roll.batches().getAndIncrement();
        TimeSource.Stopwatch watch = control.stopwatch();
        Value names =
                new Value.ListValue(batch.stream().<Value>map(Value.Text::new).toList());
        batch.forEach(host -> playbook.values().put(host, BuiltInNames.BATCH, names));
        log.emit(new Event.BatchStarted(log.now(), roll.play(), partition, number, batch));
        boolean succeeded = false;
        try {
            Ending ending = batches.run(roll.play(), batch, uploads);
            succeeded = ending.goesOn();
            return ending;
        } finally {
            log.emit(new Event.BatchEnded(log.now(), roll.play(), number, batch, watch.elapsed(), succeeded));
        }
    }
}
