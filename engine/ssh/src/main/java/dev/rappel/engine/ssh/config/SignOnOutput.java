package dev.rappel.engine.ssh.config;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What the programs of a login print. A quick login shows none of it. A slow one may be waiting for the operator, who needs
 * the instructions. Thread-safe.
 */
public final class SignOnOutput implements AutoCloseable {
    private static final Duration DELAY = Duration.ofSeconds(2);
    private static final int MAX_LINES = 60;

    private final String host;
    private final LoginConsole console;
    private final Deque<String> lines = new ArrayDeque<>();
    private boolean shown;
    private boolean closed;

    public SignOnOutput(String host, LoginConsole console) {
        this.host = host;
        this.console = console;
    }

    public synchronized void add(String line) {
        if (line.isBlank()) {
            return;
        }
        if (lines.isEmpty()) {
            CompletableFuture.delayedExecutor(DELAY.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::show);
        } else if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(line);
        if (shown && !closed) {
            tell(line);
        }
    }

    /** Adds each line of the stream, until it ends. */
    public void read(InputStream stream) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            reader.lines().forEach(this::add);
        } catch (IOException | UncheckedIOException _) {
            // The process was killed.
        }
    }

    /** Shows the lines so far, and later ones as they arrive. */
    public synchronized void show() {
        if (!shown && !closed) {
            shown = true;
            lines.forEach(this::tell);
        }
    }

    private void tell(String line) {
        console.tell(host + ": " + line);
    }

    /** Returns the most recent lines. */
    public synchronized List<String> last(int count) {
        return lines.stream().skip(Math.max(0, lines.size() - count)).toList();
    }

    /** Shows no more lines. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
