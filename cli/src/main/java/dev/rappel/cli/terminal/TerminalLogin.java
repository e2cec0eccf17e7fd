package dev.rappel.cli.terminal;

import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.config.LoginConsole;
import java.time.Duration;
import java.util.Optional;

/** Asks the questions of a login on the terminal, and prints its notes on standard error. */
public final class TerminalLogin implements LoginConsole {
    private final SafeWriter err = Streams.standardError();

    /** Masks the secrets of one more session, since the programs of a login may print their arguments. */
    public void hide(KnownSecrets known) {
        var _ = err.hiding(known);
    }

    @Override
    public void tell(String line) {
        try (WaitLine.Pause _ = WaitLine.pause()) {
            printable(line).lines().forEach(part -> err.println("note: " + part));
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

    private String printable(String text) {
        // Sign-on programs colour their instructions.
        return err.sanitize(OutputSanitizer.uncoloured(text).replace("\r", "").replace('\t', ' '));
    }
}
