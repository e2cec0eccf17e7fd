package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.PasswordTrial;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Waits until sudo has started a shell. The password is sent only in response to a one-time prompt; otherwise it could
 * become the shell's input.
 */
final class SudoLogin {
    static final Duration TIMEOUT = Duration.ofSeconds(45);

    /** What the command has reported on its standard error. */
    enum State {
        /** The shell has the session's own streams. */
        DIRECT,
        /** The shell's streams pass through sudo, which does that to record them. */
        RECORDED,
        ASKED,
        ENDED
    }

    private final RemoteCommand exec;
    private final Connection connection;
    private final String user;
    private final Pattern marks;
    private final SudoFailures failures;
    private final StringBuilder stderr = new StringBuilder();

    SudoLogin(RemoteCommand exec, Connection connection, String user, String nonce) {
        this.exec = exec;
        this.connection = connection;
        this.user = user;
        this.marks = Pattern.compile("ask-%1$s|(ok|recorded)-%1$s\n".formatted(nonce));
        this.failures =
                new SudoFailures(connection.target().name(), connection.user(), user, connection.commandPrefix());
    }

    /** Returns {@code DIRECT} or {@code RECORDED}. */
    State await() throws Failure, InterruptedException {
        State state = next(false);
        return state == State.ASKED ? answer() : state;
    }

    private State answer() throws Failure, InterruptedException {
        String password = ShellQuoting.word(connection.target().becomePassword().orElseThrow(failures::noPassword));
        if (connection.hasChangedHostKey()) {
            throw failures.passwordWithheld();
        }
        String host = connection.target().name();
        PasswordTrial trial = connection.sudo().trialOf(password);
        Optional<String> rejectedBy = trial.begin(host);
        if (rejectedBy.isPresent()) {
            throw rejectedBy.get().equals(host) ? failures.wrongPassword() : failures.rejectedOn(rejectedBy.get());
        }
        PasswordTrial.Verdict verdict = PasswordTrial.Verdict.UNKNOWN;
        try {
            byte[] line = (password + "\n").getBytes(StandardCharsets.UTF_8);
            int _ = exec.send(line, line.length, TIMEOUT);
            State state = next(true);
            if (state == State.ASKED) {
                throw failures.wrongPassword();
            }
            verdict = PasswordTrial.Verdict.ACCEPTED;
            return state;
        } catch (Failure failure) {
            if (failure.is(SudoFailures.Reason.WRONG_PASSWORD)) {
                verdict = PasswordTrial.Verdict.REJECTED;
            }
            throw failure;
        } finally {
            trial.end(host, verdict);
        }
    }

    /** @param answered whether sudo was sent the password */
    private State next(boolean answered) throws Failure, InterruptedException {
        State state = exec.await((_, err) -> parse(err), System.nanoTime() + TIMEOUT.toNanos());
        if (state == null) {
            throw failures.timedOut(TIMEOUT, stderr + exec.rest(true));
        } else if (state != State.ENDED) {
            return state;
        } else if (exec.broken()) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "lost the connection to " + connection.target().name())
                    .why("the connection dropped while sudo was starting a shell for " + user);
        }
        throw failures.exited(stderr + exec.rest(true), answered);
    }

    private @Nullable State parse(PendingBytes err) {
        String text = new String(err.all(), StandardCharsets.UTF_8);
        Matcher mark = marks.matcher(text);
        if (!mark.find()) {
            return err.ended() ? State.ENDED : null;
        }
        if (mark.group(1) == null) {
            stderr.append(text, 0, mark.start());
            err.drop(text.substring(0, mark.end()).getBytes(StandardCharsets.UTF_8).length);
            return State.ASKED;
        }
        err.drop(err.size());
        return mark.group(1).equals("ok") ? State.DIRECT : State.RECORDED;
    }
}
