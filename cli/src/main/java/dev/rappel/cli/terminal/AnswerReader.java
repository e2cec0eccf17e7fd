package dev.rappel.cli.terminal;

import dev.rappel.engine.platform.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines from the terminal and delivers each to the prompt that is active when it arrives. A
 * terminal read cannot be interrupted, so a prompt that times out leaves its reader thread running,
 * and the next prompt reuses it. Supports one prompt at a time.
 */
final class AnswerReader {
    private final Supplier<@Nullable String> lineSource;
    private Optional<CompletableFuture<Optional<String>>> pendingAnswer = Optional.empty();
    private boolean readerRunning;

    /**
     * Creates a reader for the given input.
     *
     * @param lineSource reads one line, or returns null at end of input
     */
    AnswerReader(Supplier<@Nullable String> lineSource) {
        this.lineSource = lineSource;
    }

    /**
     * Returns the next line, or empty at end of input.
     *
     * @throws TimeoutException if no line arrives in time
     */
    Optional<String> next(Optional<Duration> timeout) throws InterruptedException, TimeoutException {
        CompletableFuture<Optional<String>> line = new CompletableFuture<>();
        listen(line);
        try {
            return timeout.isPresent() ? line.get(timeout.get().toMillis(), TimeUnit.MILLISECONDS) : line.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            clearPendingAnswer();
        }
    }

    private synchronized void listen(CompletableFuture<Optional<String>> line) {
        pendingAnswer = Optional.of(line);
        if (!readerRunning) {
            readerRunning = true;
            Threads.start("terminal reader", this::read);
        }
    }

    private synchronized void clearPendingAnswer() {
        pendingAnswer = Optional.empty();
    }

    private void read() {
        try {
            Optional<String> line = Optional.ofNullable(lineSource.get());
            completePrompt(answer -> answer.complete(line));
        } catch (RuntimeException | Error e) {
            completePrompt(answer -> answer.completeExceptionally(e));
        }
    }

    /** Completes the active prompt. A line that arrives when no prompt is active is discarded. */
    private synchronized void completePrompt(Consumer<CompletableFuture<Optional<String>>> completion) {
        readerRunning = false;
        pendingAnswer.ifPresent(completion);
    }
}
