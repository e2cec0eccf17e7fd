package dev.rappel.lab.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Tracks one thread's calls in flight. */
final class OpenCalls {
    private static final int MAX_IN_FLIGHT = 64;

    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    private final Duration waitTimeout;

    /**
     * Creates a tracker with no calls in flight.
     *
     * @param waitTimeout how long {@link #send} waits for a response
     */
    OpenCalls(Duration waitTimeout) {
        this.waitTimeout = waitTimeout;
    }

    enum State {
        ANSWERED,
        FAILED,
        OPEN,
    }

    /**
     * Invokes exactly one of the two callbacks when the call completes. If the wait times out,
     * returns early and the callback runs later on another thread.
     */
    <A> State send(CompletableFuture<A> call, Consumer<A> onAnswer, Consumer<Throwable> onError)
            throws InterruptedException {
        permits.acquire();
        CompletableFuture<State> handled = call.handle((answer, thrown) -> {
            try {
                if (thrown == null) {
                    onAnswer.accept(answer);
                    return State.ANSWERED;
                }
                onError.accept(thrown);
                return State.FAILED;
            } finally {
                permits.release();
            }
        });
        try {
            return handled.get(waitTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return State.OPEN;
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to handle a response", e.getCause());
        }
    }

    /** Waits for all calls to complete. The wait is bounded because every call has a deadline. */
    void await() throws InterruptedException {
        permits.acquire(MAX_IN_FLIGHT);
        permits.release(MAX_IN_FLIGHT);
    }
}
