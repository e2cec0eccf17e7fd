package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.run.control.RunControl;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Divides a soak time into the intervals after which hosts are checked, on the way forward and after a rollback. */
public final class SoakTimer {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final RunControl control;
    private Duration remaining;

    /** Starts the soak time. */
    public SoakTimer(RunLog log, RunControl control, int play, Duration time) {
        this.control = control;
        this.remaining = time;
        log.emit(new Event.SoakStarted(log.now(), play, time));
    }

    /**
     * Waits until the next check is due. Returns false at once if the time is over.
     *
     * @throws InterruptedException if a stop is requested
     */
    public boolean awaitCheck() throws InterruptedException {
        if (!remaining.isPositive()) {
            return false;
        }
        Duration next = Collections.min(List.of(remaining, INTERVAL));
        control.runInterruptibly(() -> control.pause(next));
        remaining = remaining.minus(next);
        return true;
    }
}
