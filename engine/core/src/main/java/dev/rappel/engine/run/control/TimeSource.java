package dev.rappel.engine.run.control;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The clocks and sleeps of a run; injected so that tests need not wait. */
public interface TimeSource {
    /** Returns the wall-clock time, for display and logs; it may jump. */
    Instant now();

    /** Returns monotonic time, for measuring durations; its origin is arbitrary. */
    Duration monotonic();

    void pause(Duration time) throws InterruptedException;

    /** Pauses until the latch opens or the timeout has passed; returns whether it is open. */
    default boolean await(CountDownLatch latch, Duration timeout) throws InterruptedException {
        return latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Starts a stopwatch. */
    default Stopwatch stopwatch() {
        return new Stopwatch(this, monotonic());
    }

    /** Measures elapsed time. */
    record Stopwatch(TimeSource time, Duration began) {
        public Duration elapsed() {
            return time.monotonic().minus(began);
        }
    }

    /** The system clocks. */
    TimeSource SYSTEM = new TimeSource() {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public Duration monotonic() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    };
}
