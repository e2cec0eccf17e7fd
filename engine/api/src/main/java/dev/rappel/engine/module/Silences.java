package dev.rappel.engine.module;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hosts and members that have not answered during one command. Thread-safe.
 *
 * <p>A command waits for a silent peer once. After that, a caller that can do without the peer probes it in the
 * background, waits briefly, and goes on with the earlier failure. The probe keeps its full deadline, so a peer that is
 * back but slow is noticed too. A probe's result is never used: the caller then asks for itself.
 *
 * <p>A brief silence is no evidence. Whatever needs a peer to be down uses {@link #await} or {@link #insisting}.
 */
public final class Silences {
    private static final Logger LOG = LoggerFactory.getLogger(Silences.class);

    /** A failure that took this long is a silence, whatever its reason: ARP gives up on a host after three seconds. */
    private static final Duration MIN_SILENCE = Duration.ofSeconds(2);

    private static final Duration BRIEF_WAIT = Duration.ofMillis(500);

    /** TCP retransmits ever more rarely, so an older probe would notice a peer's return late. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    private final LongSupplier nanoTime;
    private final Map<String, Silence> silent = new ConcurrentHashMap<>();
    private final Map<Wait, Long> waits = new ConcurrentHashMap<>();
    private final Set<Thread> probes = ConcurrentHashMap.newKeySet();
    private final Set<String> answered = ConcurrentHashMap.newKeySet();
    private final AtomicLong briefChecks = new AtomicLong();

    private record Wait(String name, Object identity) {}

    private record Probe(Thread thread, long began, long realStart) {}

    private static final class Silence {
        private final Failure failure;
        private final long began;
        private Optional<Probe> probe = Optional.empty();
        private volatile long lastBriefCheck;

        Silence(Failure failure, long began) {
            this.failure = failure;
            this.began = began;
        }
    }

    /** A search that reports errors in its result. */
    @FunctionalInterface
    public interface Search<T> {
        T run() throws InterruptedException;
    }

    public Silences() {
        this(System::nanoTime);
    }

    public Silences(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Queries a peer, with the query's full deadline unless the peer has been silent.
     *
     * @param peer names the peer, also for the operator
     * @param query must only read, and return nothing that needs closing
     */
    public <T> T ask(String peer, Parallel.Piece<T> query) throws Failure, InterruptedException {
        Optional<Failure> silence = checkBriefly(peer, query);
        if (silence.isPresent()) {
            throw silence.get();
        }
        return await(peer, query);
    }

    /** Queries a peer with the query's full deadline, and remembers whether it was silent. */
    public <T> T await(String peer, Parallel.Piece<T> query) throws Failure, InterruptedException {
        long began = nanoTime.getAsLong();
        Wait wait = new Wait(peer, new Object());
        boolean blocks = !probes.contains(Thread.currentThread());
        if (blocks) {
            waits.put(wait, began);
        }
        try {
            T answer = query.run();
            silent.remove(peer);
            answered.add(peer);
            return answer;
        } catch (Failure failure) {
            if (hasPassed(MIN_SILENCE, began)) {
                silent.putIfAbsent(peer, new Silence(failure, began));
                LOG.debug("{}: silent {}", peer, blocks ? "for the full deadline" : "for a probe");
            } else {
                silent.remove(peer);
            }
            throw failure;
        } finally {
            waits.remove(wait);
        }
    }

    /** Returns the earlier failure of a peer that has been silent, and does not answer within a brief wait now. */
    public Optional<Failure> checkBriefly(String peer, Parallel.Piece<?> query) throws InterruptedException {
        Silence silence = silent.get(peer);
        if (silence == null) {
            return Optional.empty();
        }
        Probe probe;
        synchronized (silence) {
            probe = silence.probe
                    .filter(known -> !hasPassed(PROBE_INTERVAL, known.began()))
                    .orElseGet(() -> startProbe(peer, query));
            silence.probe = Optional.of(probe);
        }
        // The wait counts from the probe's start, so many callers in a row cost no more than one.
        boolean _ = probe.thread().join(BRIEF_WAIT.minusNanos(System.nanoTime() - probe.realStart()));
        if (!silent.containsKey(peer)) {
            return Optional.empty();
        }
        silence.lastBriefCheck = briefChecks.incrementAndGet();
        return Optional.of(silence.failure);
    }

    /**
     * Like {@link #await}, but asks a peer that has answered earlier again, until it has been silent for {@code
     * maxStall}. That time is granted once for each silence, so a peer that hangs does not delay every query.
     */
    public <T> T awaitThroughStall(String peer, Duration maxStall, Parallel.Piece<T> query)
            throws Failure, InterruptedException {
        while (true) {
            try {
                return await(peer, query);
            } catch (Failure failure) {
                Silence silence = silent.get(peer);
                if (silence == null || !answered.contains(peer) || hasPassed(maxStall, silence.began)) {
                    throw failure;
                }
            }
        }
    }

    private Probe startProbe(String peer, Parallel.Piece<?> query) {
        long began = nanoTime.getAsLong();
        Thread thread = Threads.named("probe " + peer).unstarted(() -> {
            try {
                var _ = await(peer, query);
            } catch (Failure | InterruptedException _) {
                // await has recorded what this shows.
            } finally {
                probes.remove(Thread.currentThread());
            }
        });
        probes.add(thread);
        thread.start();
        return new Probe(thread, began, System.nanoTime());
    }

    /** Repeats a search with full deadlines if its result does not suffice, and it has passed over a silent peer. */
    public <T> T insisting(Search<T> search, Predicate<T> suffices) throws InterruptedException {
        long before = briefChecks.get();
        T result = search.run();
        return !suffices.test(result) && silent.values().removeIf(silence -> silence.lastBriefCheck > before)
                ? search.run()
                : result;
    }

    /** Returns the peers that are keeping the command waiting, in alphabetical order. */
    public List<String> awaited() {
        return waits.entrySet().stream()
                .filter(wait -> hasPassed(MIN_SILENCE, wait.getValue()))
                .map(wait -> wait.getKey().name())
                .distinct()
                .sorted()
                .toList();
    }

    /** Ends the probes, which would otherwise delay the closing of their connections. */
    public void stopProbes() {
        probes.forEach(Thread::interrupt);
    }

    private boolean hasPassed(Duration time, long since) {
        return nanoTime.getAsLong() - since >= time.toNanos();
    }
}
