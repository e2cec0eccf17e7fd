package dev.rappel.modules;

import dev.rappel.engine.module.HostAccess;
import java.time.Duration;
import java.util.function.Supplier;

/** Tracks the time remaining until a timeout. Formats as {@code (3/20s)} in progress messages. */
public final class Countdown {
    private final Supplier<Duration> clock;
    private final Duration start;
    private final Duration limit;

    /** Starts a countdown on the clock that {@link HostAccess#pause} sleeps on. */
    public Countdown(HostAccess host, Duration limit) {
        this(host::monotonicTime, limit);
    }

    private Countdown(Supplier<Duration> clock, Duration limit) {
        this.clock = clock;
        this.start = clock.get();
        this.limit = limit;
    }

    /** Starts a countdown on the system clock, for I/O and threads, which take real time even in a test. */
    public static Countdown realTime(Duration limit) {
        return new Countdown(() -> Duration.ofNanos(System.nanoTime()), limit);
    }

    /** Starts a countdown that only measures elapsed time. */
    public static Countdown stopwatch(HostAccess host) {
        return new Countdown(host, Duration.ZERO);
    }

    /** The time left; negative once the limit has passed. */
    public Duration remaining() {
        return limit.minus(elapsed());
    }

    public Duration elapsed() {
        return clock.get().minus(start);
    }

    /** Shortens a pause to the time left. That is rounded up, or the last pause would end just before the limit. */
    public Duration cap(Duration pause) {
        return Duration.ofMillis(Math.clamp(remaining().toMillis() + 1, 0, pause.toMillis()));
    }

    public boolean isOver() {
        return elapsed().compareTo(limit) >= 0;
    }

    @Override
    public String toString() {
        return "(%d/%ds)".formatted(elapsed().toSeconds(), limit.toSeconds());
    }
}
