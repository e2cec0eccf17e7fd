package dev.rappel.engine.run;

import java.util.HashSet;
import java.util.Set;

/**
 * A request to stop the run. Observations and waits are interrupted immediately; a change in
 * progress completes, and nothing new starts after it.
 */
final class StopRequest {
    private final Set<Thread> interruptible = new HashSet<>();
    private boolean requested;

    /** An operation that is safe to interrupt at any point. */
    @FunctionalInterface
    interface Wait<T, F extends Exception> {
        T end() throws F, InterruptedException;
    }

    synchronized void request() {
        requested = true;
        interruptible.forEach(Thread::interrupt);
    }

    synchronized boolean isRequested() {
        return requested;
    }

    /** Throws if a stop was requested; call this before starting new work. */
    void check() throws InterruptedException {
        if (isRequested()) {
            throw new InterruptedException("stopped on request");
        }
    }

    /**
     * Runs an operation that a stop request may interrupt.
     *
     * @throws InterruptedException if a stop is requested
     */
    <T, F extends Exception> T interruptibly(Wait<T, F> wait) throws F, InterruptedException {
        synchronized (this) {
            check();
            interruptible.add(Thread.currentThread());
        }
        try {
            T result = wait.end();
            check();
            return result;
        } finally {
            synchronized (this) {
                interruptible.remove(Thread.currentThread());
                // Clear a late interrupt, which would break journal writes or the rollback.
                Thread.interrupted();
            }
        }
    }
}
