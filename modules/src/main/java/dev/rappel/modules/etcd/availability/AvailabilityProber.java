package dev.rappel.modules.etcd.availability;

import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.leadership.LeaderStepDownModule;
import dev.rappel.modules.etcd.rpc.RevisionAndTerm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Asks every member for a linearizable read, over and over. A read that one member does not answer
 * is asked of the next, as a client that knows all members does; an error is one that none answers.
 */
final class AvailabilityProber implements BackgroundTask {
    private static final Duration CALL = Duration.ofSeconds(1);
    private static final Duration FIRST_CALL = Duration.ofSeconds(5);
    private static final Duration WHOLE = Duration.ofSeconds(2);
    private static final Duration WHILE_AWAY = Duration.ofMillis(100);
    private static final Duration BEFORE_REDIAL = Duration.ofSeconds(1);
    private static final Duration ENDING = Duration.ofSeconds(2);
    private static final String HAND_OVER = "hand-over";

    private final List<ProbeConnection> members = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AvailabilityArguments args;
    private final long start = System.nanoTime();
    private final AvailabilityRecorder recorder = new AvailabilityRecorder(start);
    private final CountDownLatch undialled;
    private volatile boolean over;

    private AvailabilityProber(List<HostAccess> hosts, ModuleCall<AvailabilityArguments> call) {
        this.args = call.args();
        MemberAccessByHost connections = MemberAccessByHost.of(call, AvailabilityArguments::access);
        AtomicLong cluster = new AtomicLong();
        hosts.forEach(h -> members.add(new ProbeConnection(h, connections.of(h), cluster)));
        undialled = new CountDownLatch(hosts.size());
    }

    static AvailabilityProber start(
            List<HostAccess> hosts, ModuleCall<AvailabilityArguments> call) {
        AvailabilityProber prober = new AvailabilityProber(hosts, call);
        for (int i = 0; i < prober.members.size(); i++) {
            int number = i;
            prober.begin("availability-" + i, () -> prober.ask(number));
        }
        if (prober.args.writes()) {
            prober.begin("availability-writes", prober::write);
        }
        return prober;
    }

    /** Waits until every member has been reached once, or has turned out not to be reached. */
    void ready(Duration deadline) throws InterruptedException {
        boolean _ = undialled.await(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    private interface Loop {
        void run() throws InterruptedException;
    }

    private void begin(String name, Loop loop) {
        threads.add(
                Thread.ofVirtual()
                        .name(name)
                        .start(() -> {
                            try {
                                loop.run();
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt(); // it is over
                            }
                        }));
    }

    private void ask(int number) throws InterruptedException {
        ProbeConnection member = members.get(number);
        boolean first = true;
        while (!over) {
            boolean open = member.isOpen() || dial(member);
            if (first && open && member.isLearner()) {
                member.close();
                undialled.countDown();
                return;
            }
            if (first) {
                first = false;
                if (open) {
                    // Handshakes, ours and the member's, say nothing of how it serves.
                    Optional<RevisionAndTerm> _ = read(member, FIRST_CALL);
                }
                recorder.member(member.host(), System.nanoTime());
                undialled.countDown();
            }
            if (!open) {
                elsewhere(number, System.nanoTime());
                Thread.sleep(BEFORE_REDIAL);
                continue;
            }
            long begun = System.nanoTime();
            Optional<RevisionAndTerm> answer = read(member, CALL);
            long now = System.nanoTime();
            if (answer.isPresent()) {
                recorder.answered(member.host(), now);
                recorder.served(begun, now, answer.get().term());
                if (args.writes()) {
                    member.renew();
                }
            } else if (!over) {
                elsewhere(number, begun);
            }
            Thread.sleep(
                    untilTurn(
                            Duration.ofNanos(System.nanoTime() - start),
                            answer.isPresent() ? Duration.ZERO : WHILE_AWAY,
                            args.every().multipliedBy(number).dividedBy(members.size()),
                            args.every()));
        }
    }

    /**
     * The time until a member is asked again. Each has its own part of the time between two
     * questions, however long answers take: so gaps are seen as finely as can be; pure.
     *
     * @param now since the beginning
     * @param pause how long it is left alone in any case
     * @param part when its first turn is
     */
    static Duration untilTurn(Duration now, Duration pause, Duration part, Duration every) {
        Duration since = now.plus(pause).minus(part);
        long turns = Math.floorDiv(since.toNanos(), every.toNanos()) + 1;
        return every.multipliedBy(turns).plus(part).minus(now);
    }

    private boolean dial(ProbeConnection member) throws InterruptedException {
        try {
            member.open();
            return true;
        } catch (Failure | RuntimeException e) {
            return false; // whatever it is, the member does not answer
        }
    }

    private Optional<RevisionAndTerm> read(ProbeConnection member, Duration deadline)
            throws InterruptedException {
        try {
            return Optional.of(member.read(deadline));
        } catch (Failure | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Asks other members a question that one left unanswered, those first that were well. */
    private void elsewhere(int number, long begun) throws InterruptedException {
        List<ProbeConnection> others = new ArrayList<>();
        for (int i = 1; i < members.size(); i++) {
            ProbeConnection other = members.get((number + i) % members.size());
            if (other.isWell()) {
                others.addFirst(other);
            } else if (other.isOpen()) {
                others.addLast(other);
            }
        }
        for (ProbeConnection other : others) {
            Duration left = WHOLE.minusNanos(System.nanoTime() - begun);
            if (over || left.isNegative() || left.isZero()) {
                break;
            }
            Optional<RevisionAndTerm> answer = read(other, left.compareTo(CALL) < 0 ? left : CALL);
            if (answer.isPresent()) {
                recorder.served(begun, System.nanoTime(), answer.get().term());
                return;
            }
        }
        if (!over && undialled.getCount() == 0) {
            recorder.failed();
        }
    }

    /** A write is never asked twice: whether the first one was done cannot be told. */
    private void write() throws InterruptedException {
        long count = 0;
        while (!over) {
            ProbeConnection member = members.get((int) (count++ % members.size()));
            if (member.takesWrites()) {
                try {
                    member.write(args.writeKey(), String.valueOf(count), CALL);
                    recorder.wrote(System.nanoTime());
                } catch (Failure | RuntimeException e) {
                    if (!over) {
                        recorder.writeFailed();
                    }
                }
            }
            Thread.sleep(args.every());
        }
    }

    @Override
    public void phase(String host, String task, String module, boolean rolling) {
        boolean handsOver = rolling && module.equals(LeaderStepDownModule.SPEC.name());
        recorder.phase(
                handsOver ? HAND_OVER : rolling && !host.isEmpty() ? host : task,
                System.nanoTime());
    }

    @Override
    public String line() {
        return AvailabilityText.line(recorder.total());
    }

    @Override
    public Value.Fields sample() {
        return recorder.sample(System.nanoTime());
    }

    @Override
    public Value.Fields end() {
        over = true;
        threads.forEach(Thread::interrupt);
        Countdown countdown = new Countdown(ENDING);
        boolean interrupted = false;
        for (Thread thread : threads) {
            try {
                boolean _ = thread.join(ENDING.minus(countdown.elapsed()));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        recorder.end(System.nanoTime(), args.writes());
        members.forEach(ProbeConnection::close);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return AvailabilityText.fields(recorder.total(), phases());
    }

    /** A host that did not lead has handed nothing over. */
    private SequencedMap<String, PhaseStatistics> phases() {
        SequencedMap<String, PhaseStatistics> phases = recorder.byPhase();
        PhaseStatistics handed = phases.get(HAND_OVER);
        if (handed != null && handed.leaderChanges == 0) {
            phases.remove(HAND_OVER);
        }
        return phases;
    }

    @Override
    public List<String> summary() {
        return AvailabilityText.table(recorder.total(), phases(), args.writes(), args.every());
    }
}
