package dev.rappel.cli.terminal;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.report.OutputSanitizer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says what a command is waiting for, unless the wait is short. A terminal gets one line, which closing erases. Otherwise
 * standard error gets a line at intervals.
 */
public final class WaitLine implements AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(500);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

    /** How many prompts have the terminal. Every line is drawn under this lock. */
    private static final AtomicInteger PROMPTS = new AtomicInteger();

    /** Several short waits in a row count together. */
    private static final long FIRST_WAIT = System.nanoTime();

    /** The output on which a line is drawn, if any. */
    private static @Nullable SafeWriter drawn;

    private final SafeWriter out;
    private final Thread ticker;
    private final boolean live;
    private boolean closed;

    /** Ends a {@link #pause}. */
    public interface Pause extends AutoCloseable {
        @Override
        void close();
    }

    WaitLine(CommandOutput output, Supplier<String> what, boolean live, Duration logInterval) {
        this.out = output.out();
        this.live = live;
        this.ticker = Threads.start("wait line", live ? () -> run(output, what) : () -> log(output, what, logInterval));
    }

    public static WaitLine show(CommandOutput output, Supplier<String> what) {
        return new WaitLine(
                output,
                what,
                !output.json() && OutputCapabilities.isTerminal() && !OutputCapabilities.isDumb(),
                LOG_INTERVAL);
    }

    /** Hides the line while something else, such as a prompt, uses the terminal. */
    public static Pause pause() {
        synchronized (PROMPTS) {
            PROMPTS.incrementAndGet();
            if (drawn != null) {
                drawn.replaceLine("");
                drawn = null;
            }
        }
        return PROMPTS::decrementAndGet;
    }

    private void run(CommandOutput output, Supplier<String> what) {
        long start = System.nanoTime();
        Threads.repeatUntilInterrupted(TICK, () -> {
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(TICK) >= 0 && System.nanoTime() - FIRST_WAIT >= DELAY.toNanos()) {
                OutputSanitizer style = OutputCapabilities.out(output.secrets());
                int width = style.terminal().width() - 12;
                draw(style.text(" ▸ ") + style.truncate(style.line(what.get()), width) + "  "
                        + OutputSanitizer.time(waited));
            }
        });
    }

    private void log(CommandOutput output, Supplier<String> what, Duration interval) {
        long start = System.nanoTime();
        Threads.repeatUntilInterrupted(interval, () -> {
            String line = "rappel: still %s (%s)"
                    .formatted(
                            OutputCapabilities.err(output.secrets()).line(what.get()),
                            OutputSanitizer.time(Duration.ofNanos(System.nanoTime() - start)));
            synchronized (PROMPTS) {
                if (!closed && PROMPTS.get() == 0) {
                    output.err().println(line);
                    output.err().flush();
                }
            }
        });
    }

    private void draw(String line) {
        synchronized (PROMPTS) {
            if (!closed && PROMPTS.get() == 0) {
                out.replaceLine(line);
                drawn = out;
            }
        }
    }

    @Override
    public void close() {
        ticker.interrupt();
        synchronized (PROMPTS) {
            closed = true;
            if (live) {
                pause().close();
            }
        }
    }
}
