package dev.rappel.cli.terminal;

import dev.rappel.engine.platform.PooledTask;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes to the terminal with a time limit, so that a frozen terminal (Ctrl-S) cannot block
 * shutdown.
 */
public final class TimedWrite {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private TimedWrite() {}

    /** Runs the action and waits for it until the timeout, ignoring interrupts. */
    public static void attempt(Runnable action) {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        PooledTask.start("timed write", () -> {
            try {
                action.run();
            } finally {
                finished.complete(null);
            }
        });
        finished.completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
