package dev.rappel.cli.progress;

import dev.rappel.cli.terminal.LiveLines;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.lab.process.ProgressListener;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * Shows a command's progress on standard error: live on a terminal, otherwise as plain lines. Close
 * it before printing the result.
 */
public final class CommandProgress implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);

    private final ProgressListener progress;
    private final Thread ticker;
    private final Runnable cleanup;

    private CommandProgress(ProgressListener progress, Runnable tick, Runnable cleanup) {
        this.progress = progress;
        this.cleanup = cleanup;
        this.ticker = Threads.start("progress", () -> Threads.repeatUntilInterrupted(TICK, tick));
    }

    public static CommandProgress open(PrintWriter err) {
        Optional<Terminal> terminal = terminal();
        if (terminal.isPresent()) {
            Terminal screen = terminal.get();
            LiveCommandProgress live =
                    new LiveCommandProgress(screen, StepLineFormat.in(screen.encoding()), System::nanoTime);
            return new CommandProgress(live, live::tick, () -> {
                live.clear();
                close(screen);
            });
        }
        PlainCommandProgress plain = new PlainCommandProgress(
                err,
                StepLineFormat.in(
                        OutputCapabilities.err(new KnownSecrets()).terminal().charset()),
                System::nanoTime);
        return new CommandProgress(plain, plain::tick, () -> {});
    }

    public ProgressListener progress() {
        return progress;
    }

    @Override
    public void close() {
        ticker.interrupt();
        try {
            ticker.join(TICK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        cleanup.run();
    }

    private static Optional<Terminal> terminal() {
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isEmpty()) {
            return Optional.empty();
        }
        return LiveLines.open(TerminalBuilder.SystemOutput.SysErr);
    }

    private static void close(Terminal terminal) {
        try {
            terminal.close();
        } catch (IOException e) {
            // Safe to ignore: all output has already been written.
            return;
        }
    }
}
