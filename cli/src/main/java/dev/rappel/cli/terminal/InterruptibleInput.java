package dev.rappel.cli.terminal;

import dev.rappel.engine.platform.Threads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value read from the terminal on a daemon thread. A terminal read cannot be interrupted, and a
 * pending read must not keep the process alive.
 */
final class InterruptibleInput<T> {
    private final CompletableFuture<Optional<T>> typed = new CompletableFuture<>();

    private InterruptibleInput() {}

    /**
     * Reads a value on a daemon thread.
     *
     * @param reader reads the value, or returns null at end of input
     */
    static <T> InterruptibleInput<T> of(Supplier<@Nullable T> reader) {
        InterruptibleInput<T> input = new InterruptibleInput<>();
        Threads.start("answer", () -> {
            try {
                input.typed.complete(Optional.ofNullable(reader.get()));
            } catch (RuntimeException | Error e) {
                input.typed.completeExceptionally(e);
            }
        });
        return input;
    }

    /** Waits for the value, and returns empty at end of input. */
    Optional<T> get() throws InterruptedException {
        try {
            return typed.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
