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
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]*\\$?");

    /** The messages of sudo and sudo-rs for an unknown user. */
    private static final Pattern NO_USER = Pattern.compile("unknown user|user '.*' not found");

    /**
     * Matches sudo's messages for a wrong password, but not "reset your password and try again", which indicates an
     * expired account.
     */
    private static final Pattern WRONG_PASSWORD =
            Pattern.compile("(?<!password and )try again|incorrect (password|authentication attempt)");

    /** How sudo, and then sudo-rs, say that no rule allows the command. */
    private static final Pattern NOT_ALLOWED =
            Pattern.compile("not in the sudoers|not allowed to|may not run|I'm afraid I can't do that");

    /** The error that {@code env} prints when sudo is missing, in any language. */
    private static final Pattern NO_SUDO = Pattern.compile("^env: \\W*sudo\\W*: ", Pattern.MULTILINE);

    private SudoShell() {}

    /**
     * Returns the sudo command line. It runs sudo in the C locale, because sudo's messages are parsed, and passes the
     * original {@code LC_ALL} as an argument. Variables are expanded by /bin/sh only, because the login shell may be
     * csh or fish.
     */
    private static String sudoCommand(String user, String nonce, String shell) {
        return ("exec /bin/sh -c 'exec env LC_ALL=C \"$@\" \"${LC_ALL-}\"' sh"
                        + " sudo -H -S -p 'ask-%s' -u %s --"
                        + " /bin/sh -c 'echo ok-%s >&2; export RAPPEL_LC_ALL=\"$1\"; %s' sh")
                .formatted(nonce, user, nonce, shell);
    }

    /** A local shell has no mark: it has no sshd ancestor, so other runs would take it for an {@link OrphanedScript}. */
    private static String shellCommand(Connection connection) {
        String shell = "exec " + ShellEnvironmentReset.ENV_PREFIX + " /bin/sh -s";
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

    /** Whether the login user can kill this user's processes without sudo. */
    public static boolean canKill(Connection connection, String user) {
        return user.equals(connection.user()) || connection.user().equals("root");
    }

    /** Returns the users that can kill this user's processes, least privileged first. */
    public static List<RunAs> usersThatCanKill(Connection connection, String user) {
        return canKill(connection, user)
                ? List.of(RunAs.LOGIN)
                : List.of(RunAs.of(user), RunAs.of("root")).stream().distinct().toList();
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
            return RemoteCommand.start(connection, "exec /bin/sh -c '" + shellCommand(connection) + "'");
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
        StringBuilder stderr = new StringBuilder();
        boolean answered = false;
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            State state = exec.await((out, err) -> parseState(err, ok, ask, stderr), end);
            if (state == null) {
                throw refused(connection, user, stderr + exec.rest(true))
                        .why("sudo did not respond within " + TIMEOUT.toSeconds() + " s");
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
                    String output = stderr + exec.rest(true);
                    if (NO_USER.matcher(output).find()) {
                        // Not UNREACHABLE: the host is fine, and an earlier task may create the
                        // user.
                        throw Failure.of(Failure.Kind.FAILED, "cannot become " + user)
                                .why("user " + user + " does not exist on the host")
                                .help("check `become_user`, or create the user first");
                    }
                    throw refused(connection, user, output).why(reason(output, answered));
                }
                case ASKED -> {
                    Value.Secret password = connection.target().becomePassword().orElse(null);
                    if (password == null) {
                        throw refused(connection, user, "").why("sudo requires a password, but none was given");
                    }
                    if (connection.hasChangedHostKey()) {
                        throw refused(connection, user, "")
                                .why("sudo requires a password, which is not sent to a host whose key has changed");
                    }
                    if (answered) {
                        throw refused(connection, user, "")
                                .why("sudo rejected the password, or the login user has no sudoers entry");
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

    static String reason(String output, boolean answered) {
        List<String> lines = ShellQuoting.lastLines(output, 20).stream()
                .filter(line -> !line.contains("unable to resolve host"))
                .toList();
        if (WRONG_PASSWORD.matcher(output).find()) {
            return "sudo rejected the password";
        }
        if (NO_SUDO.matcher(output).find()) {
            return "sudo is not installed";
        }
        return lines.isEmpty()
                ? "sudo exited without a message" + (answered ? " after the password" : "")
                : "sudo reported: " + lines.getFirst();
    }

    private static Failure refused(Connection connection, String user, String stderr) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "%s: sudo does not allow %s to run as %s"
                                .formatted(connection.target().name(), connection.user(), user))
                .help(help(connection.user(), user, connection.commandPrefix(), stderr))
                .evidence(ShellQuoting.lastLines(stderr, 5));
    }

    /**
     * Suggests a fix based on sudo's output.
     *
     * @param login the login user
     * @param commandPrefix makes a command run on the host
     * @param stderr sudo's output; empty if it only prompted for a password
     */
    static String help(String login, String user, String commandPrefix, String stderr) {
        if (stderr.contains("tty to run sudo")) {
            return "sudo requires a terminal; add this to the host's sudoers: Defaults:" + login + " !requiretty";
        }
        if (NO_SUDO.matcher(stderr).find()) {
            return "install sudo on the host, or log in as " + user + " (ansible_user)";
        }
        String test = "%ssudo -n -u %s /bin/sh -c id".formatted(commandPrefix, user);
        if (NOT_ALLOWED.matcher(stderr).find()) {
            return "allow %s to run /bin/sh as %s in the host's sudoers; verify with: %s".formatted(login, user, test);
        }
        return stderr.isBlank() || WRONG_PASSWORD.matcher(stderr).find()
                ? "give the sudo password with -K or ansible_become_password; to check passwordless sudo: " + test
                : "try: " + test;
    }
}
