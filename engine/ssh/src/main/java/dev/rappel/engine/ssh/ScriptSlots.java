package dev.rappel.engine.ssh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the scripts that run at once on one machine, under all of its names. Scripts start in the order of their
 * arrival. One that outlasts its lease no longer counts, because it may be waiting for a script that is queued.
 * Thread-safe.
 */
final class ScriptSlots {
    /** @param scripts how many scripts hold a slot at once */
    record Limit(int scripts, Duration lease) {
        static final Limit DEFAULT = new Limit(16, Duration.ofSeconds(5));
    }

    private final Limit limit;

    /** Held by the first script in the queue. */
    private final Lock queue = new ReentrantLock(true);

    /** Oldest first. */
    private final List<Slot> taken = new ArrayList<>();

    ScriptSlots(Limit limit) {
        this.limit = limit;
    }

    Slot take() throws InterruptedException {
        queue.lockInterruptibly();
        try {
            return takeNext();
        } finally {
            queue.unlock();
        }
    }

    private synchronized Slot takeNext() throws InterruptedException {
        while (taken.size() >= limit.scripts()) {
            long left = limit.lease().toNanos() - (System.nanoTime() - taken.getFirst().since);
            if (left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else {
                taken.removeFirst();
            }
        }
        taken.add(new Slot());
        return taken.getLast();
    }

    private synchronized void release(Slot slot) {
        taken.remove(slot);
        notifyAll();
    }

    final class Slot implements AutoCloseable {
        private final long since = System.nanoTime();

        @Override
        public void close() {
            release(this);
        }
    }
}
