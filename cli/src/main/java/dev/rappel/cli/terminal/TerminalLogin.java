package dev.rappel.cli.terminal;

import dev.rappel.engine.ssh.config.LoginConsole;
import java.time.Duration;
import java.util.Optional;

/** Asks the questions of a login on the terminal, and prints its notes on standard error. */
public final class TerminalLogin implements LoginConsole {
    @Override
    public void tell(String line) {
        try (WaitLine.Pause _ = WaitLine.pause()) {
            System.err.println("note: " + printable(line));
        }
    }

    @Override
    public boolean canAsk() {
        return TerminalInput.isPresent();
    }

    @Override
    public Optional<String> ask(String question, Duration timeout) throws InterruptedException {
        return TerminalInput.askSecret(printable(question.strip()), Optional.of(timeout));
    }

    /** A host must not be able to control the terminal. */
    private static String printable(String text) {
        return text.replaceAll("\\e\\[[0-9;]*m|[\\p{Cc}\\p{Cf}&&[^\\n\\t]]", "");
    }
}
