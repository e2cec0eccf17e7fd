package dev.rappel.engine.simulation;

import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Lets one of several concurrent runs proceed at a time, in an order that a seed decides. */
final class Scheduler {
    private static final int MAX_PAUSE = 50;

    private final SplittableRandom random;
    private final Runnable onStep;
    private final SortedSet<String> active = new TreeSet<>();
    private String current = "";

    /** @param onStep called between any two steps, while no run proceeds */
    Scheduler(SplittableRandom random, Runnable onStep) {
        this.random = random;
        this.onStep = onStep;
    }

    synchronized void add(String run) {
        active.add(run);
    }

    /** Lets the first run proceed. */
    synchronized void start() {
        next();
    }

    /** Ends the run's step, and waits for its next one. */
    synchronized void step(String run) throws InterruptedException {
        onStep.run();
        next();
        awaitTurn(run);
    }

    /** Lets the other runs take a random number of steps. */
    synchronized void pause(String run) throws InterruptedException {
        for (int turns = random.nextInt(MAX_PAUSE); turns > 0; turns--) {
            step(run);
        }
    }

    synchronized void awaitTurn(String run) throws InterruptedException {
        while (!current.equals(run)) {
            wait();
        }
    }

    synchronized void finish(String run) {
        active.remove(run);
        next();
    }

    private void next() {
        current = active.isEmpty() ? "" : List.copyOf(active).get(random.nextInt(active.size()));
        notifyAll();
    }
}
