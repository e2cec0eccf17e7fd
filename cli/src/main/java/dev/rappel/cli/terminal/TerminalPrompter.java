package dev.rappel.cli.terminal;

import dev.rappel.engine.run.control.Prompter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Prompts the user during a run, pausing the live view meanwhile. */
public record TerminalPrompter(Optional<LiveRunView> live) implements Prompter {
    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public Optional<String> answer(String question, Optional<Duration> deadline) throws InterruptedException {
        try (TerminalInput.Turn _ = TerminalInput.takeTurn()) {
            live.ifPresent(LiveRunView::pause);
            try {
                Optional<String> typed = TerminalInput.ask(question, deadline);
                // The end of input can precede SIGHUP, and must not pass for the Enter that lets a run continue.
                if (typed.isEmpty() && !TerminalInput.isPresent()) {
                    throw new InterruptedException("the terminal has hung up");
                }
                return Optional.of(typed.orElse(""));
            } catch (TimeoutException e) {
                return Optional.empty();
            } finally {
                live.ifPresent(LiveRunView::resume);
            }
        }
    }
}
