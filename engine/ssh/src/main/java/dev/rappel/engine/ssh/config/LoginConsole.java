package dev.rappel.engine.ssh.config;

import java.time.Duration;
import java.util.Optional;

/** The operator's side of a login. Texts come from hosts and other programs, and may contain control characters. */
public interface LoginConsole {
    /** Has no terminal, and shows nothing. */
    LoginConsole NONE = _ -> {};

    /** Shows a line, also without a terminal. */
    void tell(String line);

    default boolean canAsk() {
        return false;
    }

    /** Asks without showing what is typed. Returns empty if no answer arrives in time. */
    default Optional<String> ask(String question, Duration timeout) throws InterruptedException {
        return Optional.empty();
    }
}
