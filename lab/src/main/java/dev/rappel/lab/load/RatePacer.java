package dev.rappel.lab.load;

import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A rate limiter shared by all writers or all readers. Missed slots are dropped, so there is no
 * burst after an outage.
 */
final class RatePacer {
    /**
     * The pause after an error. A dead endpoint fails within microseconds, so immediate retries
     * would dominate the counts.
     */
    private static final long AFTER_ERROR_MILLIS = 20;

    private final RunClock clock;
    private final CountDownLatch stop;
    private final long intervalNanos;
    private final AtomicLong next = new AtomicLong();

    RatePacer(RunClock clock, CountDownLatch stop, OptionalInt perSecond) {
        this.clock = clock;
        this.stop = stop;
        this.intervalNanos = perSecond.isPresent() ? 1_000_000_000L / perSecond.getAsInt() : 0;
    }

    /** Waits for the next slot. Returns false if the run has ended. */
    boolean acquire() throws InterruptedException {
        if (intervalNanos > 0) {
            long now = clock.now();
            long slot = next.getAndUpdate(at -> Math.max(at, now) + intervalNanos);
            return !stop.await(Math.max(0, slot - now), TimeUnit.NANOSECONDS);
        }
        return stop.getCount() > 0;
    }

    void afterError() throws InterruptedException {
        var _ = stop.await(AFTER_ERROR_MILLIS, TimeUnit.MILLISECONDS);
    }
}
