package dev.rappel.engine.fleet;

import dev.rappel.engine.run.control.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** A clock that advances only during pauses, which take no real time. */
final class FakeTime implements TimeSource {
    private final Consumer<Duration> afterPause;
    private Duration passed = Duration.ZERO;

    FakeTime(Consumer<Duration> afterPause) {
        this.afterPause = afterPause;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plus(passed);
    }

    @Override
    public Duration monotonic() {
        return passed;
    }

    @Override
    public void pause(Duration duration) {
        passed = passed.plus(duration);
        afterPause.accept(duration);
    }
}
