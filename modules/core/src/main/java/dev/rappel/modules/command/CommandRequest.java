package dev.rappel.modules.command;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Optional;

/**
 * What a task asks of a {@link CommandModule}, in either language.
 *
 * @param program the subject of the act, unless a path or a script is
 * @param text the command for display
 * @param secret whether the command contains a secret
 * @param creates the path, resolved against the working directory; likewise {@code removes}
 * @param script the local file to run
 * @param job present if the task only starts the command
 * @param readOnly whether the command runs during planning. One that interrupts something never does, whatever the
 *     task says.
 * @param success the status to report if a reboot cuts the command off
 */
public record CommandRequest(
        String program,
        String text,
        boolean secret,
        Optional<String> creates,
        Optional<String> removes,
        Optional<LocalScript.Source> script,
        Optional<BackgroundJob> job,
        Optional<String> disrupts,
        boolean readOnly,
        Duration deadline,
        int success) {

    /** The command on one line, or a placeholder if it contains a secret. */
    String shown() {
        return secret
                ? "a command containing a secret, visible in the host's process list while it runs"
                : text.strip().replace("\n", "⏎");
    }

    public Optional<LocalScript> readScript() throws Failure {
        return script.isPresent() ? LocalScript.read(script.get()) : Optional.empty();
    }
}
