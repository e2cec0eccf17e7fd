package dev.rappel.cli.terminal;

import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.Optional;

/** Prompts the user, if standard input is a terminal. */
public final class TerminalQuestions {
    private TerminalQuestions() {}

    public static boolean canAsk() {
        return TerminalInput.isPresent();
    }

    /** Reads a password without echoing it. */
    public static String password(String what) throws Failure, InterruptedException {
        if (!canAsk()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot prompt for the " + what)
                    .why("no terminal is available")
                    .help("run the command in a terminal");
        }
        return TerminalInput.askSecret(what + ":")
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "no password was entered"));
    }

    /** Asks a yes/no question; the default is no. */
    public static boolean confirm(String question) throws InterruptedException {
        return TerminalInput.ask(question + " [y/N]").orElse("").strip().matches("(?i)y|yes");
    }

    /** Returns a source that prompts for private key passphrases. */
    public static KeyPassphraseSource passphrases() {
        return (Path key, boolean retry) -> canAsk()
                ? TerminalInput.askSecret((retry ? "incorrect passphrase; " : "") + "passphrase for " + key + ":")
                        .map(String::toCharArray)
                : Optional.empty();
    }
}
