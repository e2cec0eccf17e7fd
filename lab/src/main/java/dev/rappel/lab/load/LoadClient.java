package dev.rappel.lab.load;

import dev.rappel.engine.text.Failure;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads through all endpoints of an etcd cluster during an operation, then reports the
 * impact on clients and any lost acknowledged writes. It also keeps leases alive and watches its own writes.
 *
 * <p>It behaves like an application: <em>one</em> client that sends calls round-robin to the
 * connected endpoints. Each call is a single attempt with a deadline, and fails immediately if no
 * endpoint is reachable. Keep-alive settings match jetcd and kube-apiserver: a member that hangs
 * without closing its connections is dropped after 30 + 10 s, and until then every n-th call times
 * out.
 *
 * <p>Latencies cover successful calls only; the longest gap measures outages.
 */
public final class LoadClient implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration WARM_UP_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_WARM_UP_INTERVALS = 30;

    private final LoadRunContext run;
    private final ClusterChannel cluster;
    private final List<EndpointChannel> channels;
    private final EndpointDowntime downtime = new EndpointDowntime();
    private final QuorumWatch quorum;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final List<Thread> workers = new ArrayList<>();
    private final List<Thread> pollers = new ArrayList<>();

    /** Released after the last write has completed, which starts the final checks of the leases and watches. */
    private final CountDownLatch finish = new CountDownLatch(1);

    private final List<Thread> leaseAndWatchThreads = new ArrayList<>();
    private final List<LeaseKeeper> leases = new ArrayList<>();
    private final List<WatchChecker> watches = new ArrayList<>();
    private final AtomicLong polledRevision = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> broken = new AtomicReference<>();
    private @Nullable LoadReport report;

    private LoadClient(LoadRunContext run, ClusterChannel cluster, List<EndpointChannel> channels) {
        this.run = run;
        this.cluster = cluster;
        this.channels = channels;
        this.quorum = new QuorumWatch(channels.size());
    }

    /**
     * Starts the writers and readers on daemon threads and returns immediately. Use {@link
     * #snapshot} to see their progress. The caller must call {@link #stop} or {@link #close}.
     *
     * @throws Failure USAGE if the spec is invalid, INVALID if a TLS file is unusable
     */
    public static LoadClient start(LoadSpec spec) throws Failure, InterruptedException {
        spec.check();
        LibraryLogSilencer.silence();
        Optional<SslContext> tls = Optional.empty();
        if (spec.tls().isPresent()) {
            tls = Optional.of(LoadClientTls.of(spec.tls().get()));
        }
        List<EndpointChannel> channels = new ArrayList<>();
        for (URI endpoint : spec.endpoints()) {
            channels.add(new EndpointChannel(endpoint, tls, spec.login()));
        }
        LoadClient started = new LoadClient(
                new LoadRunContext(spec),
                new ClusterChannel(spec.endpoints(), tls, spec.login(), spec.callDeadline()),
                channels);
        boolean ok = false;
        try {
            started.begin();
            ok = true;
        } finally {
            if (!ok) {
                started.close();
            }
        }
        return started;
    }

    private void begin() throws InterruptedException {
        pollAllOnce();
        LoadSpec spec = run.spec();
        startWatches();
        startLeases();
        RatePacer writing = new RatePacer(run.clock(), stop, spec.perSecond());
        RatePacer reading = new RatePacer(
                run.clock(), stop, spec.readsPerSecond().isPresent() ? spec.readsPerSecond() : spec.perSecond());
        var random = new SplittableRandom();
        int keysEach = Math.max(1, spec.maxKeys() / spec.writers());
        for (int i = 0; i < spec.writers(); i++) {
            var schedule = new KeySchedule(spec.writerPrefix() + i + "/", keysEach, random.split());
            var writer = new KeyWriter(run, cluster, schedule, writing, run.calls(), List.copyOf(watches));
            workers.add(thread("load-writer-" + i, writer::work));
        }
        for (int i = 0; i < spec.readers(); i++) {
            var reader = new KeyReader(run, cluster, random.split(), reading, run.calls());
            workers.add(thread("load-reader-" + i, reader::work));
        }
        for (EndpointChannel channel : channels) {
            pollers.add(thread("load-look-" + channel.endpoint(), () -> pollUntilStopped(channel)));
        }
    }

    private void startWatches() throws InterruptedException {
        if (run.spec().watches() == 0) {
            return;
        }
        long startRevision = awaitRevision();
        for (int i = 0; i < run.spec().watches(); i++) {
            int number = i;
            var checker = new WatchChecker(number, startRevision);
            var watcher = new KeyWatcher(run, channels, checker, finish);
            watches.add(checker);
            leaseAndWatchThreads.add(thread("load-watch-" + number, () -> watcher.work(number)));
        }
    }

    /**
     * Returns a recent revision, or 0 if no member answers within the call deadline. A watch from 0 misses nothing
     * either, but makes its member read the whole history.
     */
    private long awaitRevision() throws InterruptedException {
        long deadline = run.clock().now() + run.spec().callDeadline().toNanos();
        while (polledRevision.get() == 0 && run.clock().now() < deadline) {
            Thread.sleep(POLL_INTERVAL);
            pollAllOnce();
        }
        return polledRevision.get();
    }

    private void startLeases() {
        List<EndpointLeaseCalls> members =
                channels.stream().map(EndpointLeaseCalls::new).toList();
        for (int i = 0; i < run.spec().leases(); i++) {
            var keeper = new LeaseKeeper(members, i, run.spec().leasePrefix(), run.clock());
            leases.add(keeper);
            leaseAndWatchThreads.add(thread(
                    "load-lease-" + i, () -> keeper.work(finish, run.spec().verifyDeadline())));
        }
    }

    /** Queries all members once, in parallel, so that terms from before the run are not counted. */
    private void pollAllOnce() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (EndpointChannel channel : channels) {
            threads.add(thread("load-first-look-" + channel.endpoint(), () -> poll(channel)));
        }
        join(threads);
        run.leaders().begin();
    }

    private void pollUntilStopped(EndpointChannel channel) throws InterruptedException {
        while (!stop.await(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            poll(channel);
        }
    }

    private void poll(EndpointChannel channel) {
        long asked = run.clock().now();
        try {
            EndpointStatus status = channel.status(POLL_TIMEOUT);
            downtime.answered(channel.endpoint(), run.clock().now());
            quorum.answered(channel.endpoint());
            var _ = polledRevision.accumulateAndGet(status.revision(), Math::max);
            run.leaders()
                    .status(channel.endpoint().toString(), status, run.clock().now());
        } catch (StatusRuntimeException e) {
            // The member is unavailable; the writers' calls measure the impact.
            downtime.failed(channel.endpoint(), asked);
            quorum.failed(channel.endpoint(), run.clock().now(), run.recorder().waiting(CallRecorder.Side.READS));
            channel.resetBackoff();
        }
    }

    /** Returns the current statistics. */
    public LoadSnapshot snapshot() {
        return run.snapshot();
    }

    /**
     * Waits for one interval in which every member answers, so that the client's first connections do not count as
     * downtime. Writes are not awaited, because a cluster with a NOSPACE alarm rejects them.
     *
     * @return whether the client works: in the last interval, every member has answered, and a read had succeeded before
     */
    public boolean warmUp() throws InterruptedException {
        boolean works = false;
        for (int i = 0; i < MAX_WARM_UP_INTERVALS; i++) {
            LoadSnapshot before = snapshot();
            Thread.sleep(WARM_UP_INTERVAL);
            LoadSnapshot after = snapshot();
            works = takeDowntime().isEmpty() && before.reads() > 0;
            if (works && after.readsFailed() == before.readsFailed()) {
                break;
            }
        }
        return works;
    }

    /** Returns how long endpoints have not answered since the previous call, to within the poll interval. */
    public Map<URI, Duration> takeDowntime() {
        return downtime.take(run.clock().now());
    }

    /**
     * Returns the longest time without a quorum since the previous call, provided that the endpoints are the cluster's
     * voters. It is a lower bound, to within the poll interval.
     */
    public Duration takeQuorumLoss() {
        return quorum.take(run.clock().now());
    }

    /** Starts a new phase, for which calls and gaps are also counted separately. */
    public void mark(String phase) {
        run.recorder().mark(phase);
    }

    /**
     * Stops the writers and readers, waits for pending calls (up to the call deadline), and reads
     * back every acknowledged write while the leases are checked and revoked and the watches catch up (up to the
     * verify deadline). Then deletes the keys, unless they are to be kept or their verification failed.
     * Repeated calls return the same report.
     *
     * @throws InterruptedException if interrupted; the client is closed without a report
     */
    public synchronized LoadReport stop() throws InterruptedException {
        if (report != null) {
            return report;
        }
        try {
            long end = run.clock().now();
            stop.countDown();
            join(workers);
            finish.countDown();
            var outcome = new WriteVerifier(run.spec(), channels, run.clock())
                    .verify(run.acknowledgedWrites().promises());
            join(leaseAndWatchThreads);
            Throwable error = broken.get();
            if (error != null) {
                throw new IllegalStateException("a load client thread failed", error);
            }
            LoadReport result = report(end, outcome, true);
            if (result.verdict() == LoadReport.Verdict.KEPT && !run.spec().keepKeys()) {
                boolean removed = new KeyCleanup(run.spec(), channels)
                        .sweep(run.acknowledgedWrites().promises());
                result = report(end, outcome, !removed);
            }
            report = result;
            return result;
        } finally {
            close();
        }
    }

    private LoadReport report(long end, WriteVerifier.Outcome outcome, boolean keysKept) {
        return new LoadReport(
                run.spec().endpoints(),
                run.spec().prefix(),
                run.clock().began(),
                Duration.ofNanos(end),
                run.recorder().total(CallRecorder.Side.WRITES, end),
                run.recorder().total(CallRecorder.Side.READS, end),
                run.recorder().phases(end),
                run.leaders().leadership(run.clock()),
                run.leaders().versions(),
                outcome.verification(),
                outcome.lost(),
                run.wrongReadCount(),
                run.wrongReads(),
                keysKept,
                LeaseReport.sum(leases.stream().map(LeaseKeeper::report).toList()),
                WatchReport.sum(watches.stream().map(WatchChecker::report).toList()));
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Stops immediately without verifying writes. Safe to call after {@link #stop}. */
    @Override
    public void close() {
        stop.countDown();
        workers.forEach(Thread::interrupt);
        pollers.forEach(Thread::interrupt);
        leaseAndWatchThreads.forEach(Thread::interrupt);
        cluster.close();
        channels.forEach(EndpointChannel::close);
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private Thread thread(String name, Work work) {
        return Thread.ofPlatform()
                .daemon()
                .name(name)
                .uncaughtExceptionHandler((_, error) -> broken.compareAndSet(null, error))
                .start(() -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        // The client is being closed.
                        Thread.currentThread().interrupt();
                    }
                });
    }
}
