package dev.rappel.engine.simulation;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A virtual clock that lets one of several concurrent runs proceed at a time: the one whose sleep ends first. */
final class Scheduler {
    private final Consumer<Duration> onElapsed;
    private final SortedMap<String, Duration> wakeUps = new TreeMap<>();
    private Duration now = Duration.ZERO;
    private String current = "";

    /** @param onElapsed receives the time that has passed, while no run proceeds */
    Scheduler(Consumer<Duration> onElapsed) {
        this.onElapsed = onElapsed;
    }

    synchronized Duration now() {
        return now;
    }

    synchronized void add(String run, Duration start) {
        wakeUps.put(run, start);
    }

    /** Lets the first run proceed. */
    synchronized void start() {
        next();
    }

    synchronized void sleep(String run, Duration time) throws InterruptedException {
        wakeUps.put(run, now.plus(time));
        next();
        awaitTurn(run);
    }

    synchronized void awaitTurn(String run) throws InterruptedException {
        while (!current.equals(run)) {
            wait();
        }
    }

    synchronized void finish(String run) {
        wakeUps.remove(run);
        next();
    }

    private void next() {
        wakeUps.entrySet().stream().min(Map.Entry.comparingByValue()).ifPresent(first -> {
            Duration elapsed = first.getValue().minus(now);
            now = first.getValue();
            onElapsed.accept(elapsed);
            if (!current.equals(first.getKey())) {
                current = first.getKey();
                notifyAll();
            }
        });
    }
}
