package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.RevisionAndTerm;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.change.leadership.LeaderStepDownModule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Continuously sends linearizable reads to every member. Like a client with several endpoints, it
 * retries a failed read on the other members, and counts an error only if all of them fail.
 */
final class AvailabilityProber implements BackgroundTask {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FIRST_CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TOTAL_READ_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration FAILURE_BACKOFF = Duration.ofMillis(100);
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

    /** A member that is silent for longer is reported only as down. */
    private static final Duration MAX_STALL = Duration.ofMinutes(1);

    /** etcd fails a proposal after 5 s and two election timeouts. */
    private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(15);

    private final List<ProbeConnection> members = new ArrayList<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final AvailabilityArguments args;
    private final long start = System.nanoTime();
    private final AvailabilityRecorder recorder = new AvailabilityRecorder(start);
    private final CountDownLatch firstAttempts;
    private final FailedProposals failedProposals = new FailedProposals();
    private final CounterReader counters = new CounterReader(members, failedProposals);
    private volatile boolean stopped;

    AvailabilityProber(List<HostAccess> hosts, ModuleCall<AvailabilityArguments> call) {
        this.args = call.args();
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        AtomicLong cluster = new AtomicLong();
        hosts.forEach(h -> members.add(new ProbeConnection(h, connections.of(h), cluster)));
        firstAttempts = new CountDownLatch(hosts.size());
    }

    void start() {
        for (int i = 0; i < members.size(); i++) {
            int number = i;
            begin("availability-" + i, () -> probeMember(number));
        }
        begin("availability-counters", counters::readPeriodically);
        if (args.writes()) {
            begin("availability-writes", this::write);
        }
    }

    /** Waits until the first connection attempt to every member has finished. */
    void awaitReady(Duration deadline) throws InterruptedException {
        boolean _ = firstAttempts.await(deadline.toNanos(), TimeUnit.NANOSECONDS);
        counters.noteVotersOutsidePlay();
    }

    private interface Loop {
        void run() throws InterruptedException;
    }

    private void begin(String name, Loop loop) {
        threads.add(Threads.start(name, () -> {
            try {
                loop.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the prober is stopping
            }
        }));
    }

    private void probeMember(int number) throws InterruptedException {
        ProbeConnection member = members.get(number);
        boolean first = true;
        // The first answer after an absence includes the member's start, which is downtime and not a slow answer.
        boolean serving = false;
        while (!stopped) {
            long dialled = System.nanoTime();
            boolean open = member.isOpen() || dial(member);
            if (first && open && member.isLearner()) {
                member.close();
                firstAttempts.countDown();
                return;
            }
            if (first) {
                first = false;
                if (open) {
                    // Warm up: connection handshakes should not count as latency.
                    Optional<RevisionAndTerm> _ = read(member, FIRST_CALL_TIMEOUT);
                }
                serving = member.isHealthy();
                var _ = counters.read(member);
                firstAttempts.countDown();
            }
            if (!open) {
                serving = false;
                recorder.missed(member.host(), dialled);
                retryOnOthers(number, System.nanoTime());
                Thread.sleep(RECONNECT_DELAY);
                continue;
            }
            long begun = System.nanoTime();
            Optional<RevisionAndTerm> answer = serving ? timedRead(member, begun) : read(member, CALL_TIMEOUT);
            serving = answer.isPresent();
            long now = System.nanoTime();
            if (answer.isPresent()) {
                recorder.answered(member.host(), begun, now);
                recorder.served(begun, now, answer.get().term());
                if (args.writes()) {
                    member.renew();
                }
            } else if (!stopped) {
                retryOnOthers(number, begun);
                // During an election, reads fail on members that are up.
                if (!member.awaitsLeader(CALL_TIMEOUT)) {
                    recorder.missed(member.host(), begun);
                }
            }
            Thread.sleep(untilNextProbe(
                    Duration.ofNanos(System.nanoTime() - start),
                    answer.isPresent() ? Duration.ZERO : FAILURE_BACKOFF,
                    args.every().multipliedBy(number).dividedBy(members.size()),
                    args.every()));
        }
    }

    /**
     * Returns the delay until a member's next probe. Each member has a fixed slot in the interval,
     * regardless of response times, so that probes stay evenly spread.
     *
     * @param now the time since the prober started
     * @param pause the minimum delay
     * @param offset the offset of the member's slot
     */
    static Duration untilNextProbe(Duration now, Duration pause, Duration offset, Duration every) {
        Duration since = now.plus(pause).minus(offset);
        long intervals = Math.floorDiv(since.toNanos(), every.toNanos()) + 1;
        return every.multipliedBy(intervals).plus(offset).minus(now);
    }

    private boolean dial(ProbeConnection member) throws InterruptedException {
        try {
            member.open();
            return true;
        } catch (Failure | RuntimeException e) {
            return false; // any error counts as unavailable
        }
    }

    private Optional<RevisionAndTerm> read(ProbeConnection member, Duration deadline) throws InterruptedException {
        try {
            return Optional.of(member.read(deadline));
        } catch (Failure | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Reads from a member that has been serving, and records how long it takes, even after the probe has failed over. */
    private Optional<RevisionAndTerm> timedRead(ProbeConnection member, long begun) throws InterruptedException {
        try {
            RevisionAndTerm answer = member.read(CALL_TIMEOUT);
            recorder.waited(member.host(), begun, System.nanoTime());
            return Optional.of(answer);
        } catch (Failure e) {
            if (ProbeConnection.isUnanswered(e)) {
                threads.removeIf(thread -> !thread.isAlive());
                begin("availability-stall", () -> measureStall(member, begun));
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private void measureStall(ProbeConnection member, long begun) throws InterruptedException {
        try {
            if (member.awaitAnswer(MAX_STALL)) {
                recorder.waited(member.host(), begun, System.nanoTime());
            }
        } catch (InterruptedException runEnded) {
            recorder.waited(member.host(), begun, System.nanoTime());
            throw runEnded;
        }
    }

    /** Retries a failed read on the other members, healthy ones first. */
    private void retryOnOthers(int number, long begun) throws InterruptedException {
        List<ProbeConnection> others = new ArrayList<>();
        for (int i = 1; i < members.size(); i++) {
            ProbeConnection other = members.get((number + i) % members.size());
            if (other.isHealthy()) {
                others.addFirst(other);
            } else if (other.isOpen()) {
                others.addLast(other);
            }
        }
        for (ProbeConnection other : others) {
            Duration left = TOTAL_READ_TIMEOUT.minusNanos(System.nanoTime() - begun);
            if (stopped || left.isNegative() || left.isZero()) {
                break;
            }
            Optional<RevisionAndTerm> answer = read(other, left.compareTo(CALL_TIMEOUT) < 0 ? left : CALL_TIMEOUT);
            if (answer.isPresent()) {
                recorder.served(begun, System.nanoTime(), answer.get().term());
                return;
            }
        }
        if (!stopped && firstAttempts.getCount() == 0) {
            recorder.failed(begun);
            failedProposals.recordOutage();
        }
    }

    /** Sends write probes. A failed write is never retried, because it may have been applied. */
    private void write() throws InterruptedException {
        long count = 0;
        while (!stopped) {
            ProbeConnection member = members.get((int) (count++ % members.size()));
            long sent = System.nanoTime();
            if (member.takesWrites()) {
                try {
                    member.write(args.writeKey(), String.valueOf(count), CALL_TIMEOUT);
                    recorder.recordWrite(sent, System.nanoTime());
                } catch (Failure | RuntimeException e) {
                    if (!stopped) {
                        recorder.writeFailed(sent);
                    }
                }
            } else if (firstAttempts.getCount() == 0 && members.stream().noneMatch(ProbeConnection::takesWrites)) {
                recorder.writeBlocked(sent);
            }
            Thread.sleep(args.every());
        }
    }

    @Override
    public void phase(String host, String task, String module, boolean rolling) {
        Phase.Kind kind = module.equals(LeaderStepDownModule.SPEC.name()) ? Phase.Kind.TRANSFER : Phase.Kind.HOST;
        recorder.phase(
                rolling && !host.isEmpty() ? new Phase(kind, host) : new Phase(Phase.Kind.TASK, task),
                System.nanoTime());
    }

    @Override
    public String line() {
        return AvailabilityText.line(recorder.total());
    }

    @Override
    public Value.MapValue sample() {
        return recorder.sample(System.nanoTime());
    }

    @Override
    public Value.MapValue end() {
        counters.readAtEnd(recorder.hasElectionSince(System.nanoTime() - PROPOSAL_TIMEOUT.toNanos()));
        stopped = true;
        threads.forEach(Thread::interrupt);
        join(threads, SHUTDOWN_TIMEOUT);
        recorder.end(System.nanoTime());
        members.forEach(ProbeConnection::close);
        return AvailabilityText.fields(recorder.total(), recorder.byPhase(), failedProposals);
    }

    /** Waits for the threads until the deadline. An interrupt does not shorten that, and stays pending. */
    static void join(Collection<Thread> threads, Duration deadline) {
        Countdown countdown = Countdown.realTime(deadline);
        boolean interrupted = Thread.interrupted();
        for (Thread thread : threads) {
            try {
                boolean _ = thread.join(countdown.remaining());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void resume(Totals earlier) {
        failedProposals.resume(earlier);
    }

    @Override
    public void beforeInterruption(String host) {
        counters.readBeforeInterruption(host);
    }

    @Override
    public Optional<Totals> totals() {
        return failedProposals.totals();
    }

    @Override
    public List<String> summary() {
        SummaryTable table = table().orElseThrow();
        return Stream.of(table.lines(), table.notes(), List.of("(" + table.legend() + ")"))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Optional<SummaryTable> table() {
        return Optional.of(
                AvailabilityText.table(recorder.total(), recorder.byPhase(), args.writes(), failedProposals.line()));
    }
}
