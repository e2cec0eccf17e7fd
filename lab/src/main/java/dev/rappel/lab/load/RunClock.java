package dev.rappel.lab.load;

import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that counts nanoseconds since the start of a run and converts them to instants.
 */
record RunClock(Instant began, LongSupplier nanosSinceBegin) {
    static RunClock start() {
        long zero = System.nanoTime();
        return new RunClock(Instant.now(), () -> System.nanoTime() - zero);
    }

    long now() {
        return nanosSinceBegin.getAsLong();
    }

    Instant at(long nanos) {
        return began.plusNanos(nanos);
    }
}
