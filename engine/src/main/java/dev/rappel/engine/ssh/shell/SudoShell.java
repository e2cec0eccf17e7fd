package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.platform.RandomHex;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Starts {@code /bin/sh} on a host as a given user, ready to read commands.
 *
 * <p>The command lines contain only letters, digits, plain punctuation and single-quoted strings,
 * so that every login shell parses them the same way. The password is sent only in response to a
 * one-time sudo prompt; otherwise it could become the shell's input.
 */
public final class SudoShell {
    public static final RunAs ROOT = RunAs.of("root");

    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]*\\$?");

    private SudoShell() {}

    /**
     * Returns the sudo command line. It runs sudo in the C locale, because sudo's messages are parsed, and passes the
     * original {@code LC_ALL} as an argument. Variables are expanded by /bin/sh only, because the login shell may be
     * csh or fish. Success is reported only after an {@code exec}, which sudo's {@code noexec} forbids.
     */
    private static String sudoCommand(String user, String nonce, String shell) {
        return ("exec /bin/sh -c 'exec env LC_ALL=C \"$@\" \"${LC_ALL-}\"' sh"
                        + " sudo -H -S -p 'ask-%s' -u %s --"
                        + " /bin/sh -c 'export RAPPEL_LC_ALL=\"$1\"; exec %s /bin/sh -c \"echo ok-%s >&2; exec %s\"' sh")
                .formatted(nonce, user, ShellEnvironmentReset.ENV_PREFIX, nonce, shell);
    }

    /** A local shell has no mark: it has no sshd ancestor, so other runs would take it for an {@link OrphanedScript}. */
    private static String shellCommand(Connection connection) {
        String shell = "/bin/sh -s";
        return connection.target().isLocal() ? shell : shell + " " + ShellProcessId.MARK;
    }

    /** Returns an unguessable random token. */
    public static String nonce() {
        return RandomHex.of(12);
    }

    /** Whether sudo is needed, that is, the target user differs from the login user. */
    public static boolean needed(Connection connection, RunAs runAs) {
        return runAs.user().filter(user -> !user.equals(connection.user())).isPresent();
    }

    public static boolean isRoot(Connection connection, RunAs runAs) {
        return runAs.user().orElse(connection.user()).equals("root");
    }

    /** Whether the login user can kill this user's processes without sudo. */
    public static boolean canKill(Connection connection, String user) {
        return user.equals(connection.user()) || connection.user().equals("root");
    }

    /** Returns the users that can kill this user's processes, least privileged first. */
    public static List<RunAs> usersThatCanKill(Connection connection, String user) {
        return canKill(connection, user)
                ? List.of(RunAs.LOGIN)
                : List.of(RunAs.of(user), ROOT).stream().distinct().toList();
    }

    /** Starts a shell and applies {@link ShellEnvironmentReset} to it. */
    public static RemoteCommand shell(Connection connection, RunAs runAs)
            throws Failure, IOException, InterruptedException {
        RemoteCommand exec = start(connection, runAs);
        byte[] reset = ShellEnvironmentReset.script(connection).getBytes(StandardCharsets.UTF_8);
        int _ = exec.send(reset, reset.length, TIMEOUT);
        return exec;
    }

    private static RemoteCommand start(Connection connection, RunAs runAs)
            throws Failure, IOException, InterruptedException {
        if (!needed(connection, runAs)) {
            return RemoteCommand.start(
                    connection,
                    "exec /bin/sh -c 'exec %s %s'"
                            .formatted(ShellEnvironmentReset.ENV_PREFIX, shellCommand(connection)));
        }
        String user = runAs.user().orElseThrow();
        if (!USER.matcher(user).matches()) {
            throw Failure.of(Failure.Kind.INVALID, "\"" + user + "\" is not a valid user name")
                    .help("fix become_user");
        }
        String nonce = nonce();
        RemoteCommand exec = RemoteCommand.start(connection, sudoCommand(user, nonce, shellCommand(connection)));
        try {
            authenticate(exec, connection, user, nonce);
            return exec;
        } catch (Failure | InterruptedException e) {
            exec.abandon();
            throw e;
        }
    }

    private enum State {
        IN,
        ASKED,
        ENDED
    }

    private static void authenticate(RemoteCommand exec, Connection connection, String user, String nonce)
            throws Failure, InterruptedException {
        byte[] ok = ("ok-" + nonce + "\n").getBytes(StandardCharsets.US_ASCII);
        byte[] ask = ("ask-" + nonce).getBytes(StandardCharsets.US_ASCII);
        SudoFailures failures =
                new SudoFailures(connection.target().name(), connection.user(), user, connection.commandPrefix());
        StringBuilder stderr = new StringBuilder();
        boolean answered = false;
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            State state = exec.await((out, err) -> parseState(err, ok, ask, stderr), end);
            if (state == null) {
                throw failures.timedOut(TIMEOUT, stderr + exec.rest(true));
            }
            switch (state) {
                case IN -> {
                    return;
                }
                case ENDED -> {
                    if (exec.broken()) {
                        throw Failure.of(
                                        Failure.Kind.UNREACHABLE,
                                        "lost the connection to %s"
                                                .formatted(connection.target().name()))
                                .why("the connection dropped while sudo was starting a shell for " + user);
                    }
                    throw failures.exited(stderr + exec.rest(true), answered);
                }
                case ASKED -> {
                    Value.Secret password = connection.target().becomePassword().orElse(null);
                    if (password == null) {
                        throw failures.noPassword();
                    }
                    if (connection.hasChangedHostKey()) {
                        throw failures.passwordWithheld();
                    }
                    if (answered) {
                        throw failures.wrongPassword();
                    }
                    byte[] line = (ShellQuoting.word(password) + "\n").getBytes(StandardCharsets.UTF_8);
                    int _ = exec.send(line, line.length, TIMEOUT);
                    answered = true;
                }
            }
        }
    }

    private static @org.jspecify.annotations.Nullable State parseState(
            PendingBytes err, byte[] ok, byte[] ask, StringBuilder stderr) {
        String text = new String(err.all(), StandardCharsets.UTF_8);
        int in = text.indexOf(new String(ok, StandardCharsets.US_ASCII));
        String prompt = new String(ask, StandardCharsets.US_ASCII);
        int asked = text.indexOf(prompt);
        if (asked >= 0 && (in < 0 || asked < in)) {
            stderr.append(text, 0, asked);
            err.drop(text.substring(0, asked + prompt.length()).getBytes(StandardCharsets.UTF_8).length);
            return State.ASKED;
        }
        if (in >= 0) {
            err.drop(err.size());
            return State.IN;
        }
        return err.ended() ? State.ENDED : null;
    }
}
