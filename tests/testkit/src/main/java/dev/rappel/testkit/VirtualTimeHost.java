package dev.rappel.testkit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A {@link LocalHost} whose clock advances only during pauses, which take no real time. */
public class VirtualTimeHost extends LocalHost {
    private final List<Duration> pauses = new CopyOnWriteArrayList<>();

    /** Returns all pauses, oldest first. */
    public List<Duration> pauses() {
        return List.copyOf(pauses);
    }

    @Override
    public void pause(Duration time) {
        pauses.add(time);
    }

    @Override
    public Duration monotonicTime() {
        return pauses.stream().reduce(Duration.ZERO, Duration::plus);
    }
}
