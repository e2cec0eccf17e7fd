package dev.rappel.modules;

import java.time.Duration;

/** Tracks the time remaining until a timeout. Formats as {@code (3/20s)} in progress messages. */
public final class Countdown {
    private final long start = System.nanoTime();
    private final Duration limit;

    public Countdown(Duration limit) {
        this.limit = limit;
    }

    /** Starts a countdown that only measures elapsed time. */
    public static Countdown stopwatch() {
        return new Countdown(Duration.ZERO);
    }

    /** The time left; negative once the limit has passed. */
    public Duration remaining() {
        return limit.minus(elapsed());
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    public boolean isOver() {
        return elapsed().compareTo(limit) >= 0;
    }

    @Override
    public String toString() {
        return "(%d/%ds)".formatted(elapsed().toSeconds(), limit.toSeconds());
    }
}
