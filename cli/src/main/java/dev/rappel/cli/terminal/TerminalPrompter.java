package dev.rappel.cli.terminal;

import dev.rappel.engine.run.control.Prompter;
import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/** Prompts the user during a run, pausing the live view meanwhile. */
public final class TerminalPrompter implements Prompter {
    private final AnswerReader lines;
    private final PrintWriter out;
    private final Optional<LiveRunView> live;

    /** Held while a prompt is shown; other prompts wait until it is answered. */
    private final ReentrantLock promptLock = new ReentrantLock(true);

    /**
     * Creates a prompter for the console.
     *
     * @param out the terminal's output. The console's own writer cannot be used because it stays locked during a
     *     read, even if the read was abandoned.
     */
    public TerminalPrompter(Console console, PrintWriter out, Optional<LiveRunView> live) {
        this.lines = new AnswerReader(console::readLine);
        this.out = out;
        this.live = live;
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public Optional<String> answer(String question, Optional<Duration> deadline) throws InterruptedException {
        promptLock.lockInterruptibly();
        live.ifPresent(LiveRunView::pause);
        Optional<String> typed = Optional.empty();
        try {
            out.print(question + " ");
            out.flush();
            typed = lines.next(deadline);
            return Optional.of(typed.orElse(""));
        } catch (TimeoutException e) {
            return Optional.empty();
        } finally {
            if (typed.isEmpty()) {
                out.println(); // the cursor is still on the prompt line
            }
            live.ifPresent(LiveRunView::resume);
            promptLock.unlock();
        }
    }
}
