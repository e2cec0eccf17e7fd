package dev.rappel.cli.terminal;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import java.io.Console;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prompts the user, if a terminal is attached. */
public final class TerminalQuestions {
    private TerminalQuestions() {}

    public static Optional<Console> terminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    /** Reads a password without echoing it. */
    public static String password(String what) throws Failure, InterruptedException {
        Console console = terminal()
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "cannot prompt for the " + what)
                        .why("no terminal is available")
                        .help("run the command in a terminal"));
        return answer(() -> console.readPassword("%s: ", what))
                .map(String::new)
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "no password was entered"));
    }

    /** Asks a yes/no question; the default is no. */
    public static boolean confirm(Console console, String question) throws InterruptedException {
        String answer = answer(() -> console.readLine("%s [y/N] ", question)).orElse("");
        return switch (answer.strip().toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> true;
            default -> false;
        };
    }

    private static <T> Optional<T> answer(Supplier<@Nullable T> reader) throws InterruptedException {
        // A terminal read cannot be interrupted, and a pending read must not keep the process alive.
        FutureTask<Optional<T>> typed = new FutureTask<>(() -> Optional.ofNullable(reader.get()));
        Optional<T> answer = Optional.empty();
        try (WaitLine.Pause _ = WaitLine.pause()) {
            Threads.start("answer", typed);
            answer = typed.get();
            return answer;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            // After Ctrl-C or Ctrl-D the cursor is still on the prompt line. Avoid the console's
            // own writer, whose
            // lock is held by the pending read.
            if (answer.isEmpty()) {
                System.err.println();
            }
        }
    }

    /** Returns a source that prompts for private key passphrases. */
    public static KeyPassphraseSource passphrases() {
        return (Path key, boolean retry) -> {
            Optional<Console> console = terminal();
            return console.isEmpty()
                    ? Optional.empty()
                    : answer(() -> console.get()
                            .readPassword("%spassphrase for %s: ", retry ? "incorrect passphrase; " : "", key));
        };
    }
}
