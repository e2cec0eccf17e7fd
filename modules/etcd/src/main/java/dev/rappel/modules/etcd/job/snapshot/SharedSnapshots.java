package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.text.Failure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets the hosts of a cluster share one snapshot when they run the task at the same time. Otherwise their snapshots
 * would use up the job's retention. Thread-safe.
 */
final class SharedSnapshots {
    /** Takes a snapshot, and calls {@code starting} before it reads the revision that the snapshot will contain. */
    @FunctionalInterface
    interface Taker {
        SnapshotResult take(Runnable starting) throws Failure, InterruptedException;
    }

    private static final class Turn {
        private final ReentrantLock lock = new ReentrantLock();
        private final AtomicLong starts = new AtomicLong();
        private Optional<Finished> latest = Optional.empty();
    }

    private record Finished(Object request, long start, SnapshotResult result) {}

    private final Map<String, Turn> turns = new ConcurrentHashMap<>();

    /**
     * Returns a snapshot that was started after this call, taking one unless another host has done so meanwhile.
     *
     * @param request only calls with an equal request share a snapshot
     */
    SnapshotResult take(String cluster, Object request, Taker taker) throws Failure, InterruptedException {
        Turn turn = turns.computeIfAbsent(cluster, _ -> new Turn());
        long startsBefore = turn.starts.get();
        turn.lock.lockInterruptibly();
        try {
            if (turn.latest
                    .filter(latest -> latest.start > startsBefore && latest.request.equals(request))
                    .isPresent()) {
                return turn.latest.get().result;
            }
            SnapshotResult result = taker.take(turn.starts::incrementAndGet);
            turn.latest = Optional.of(new Finished(request, turn.starts.get(), result));
            return result;
        } finally {
            turn.lock.unlock();
        }
    }
}
