package dev.rappel.engine.ssh;

import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Starts {@code /bin/sh} on a host with somebody's rights, ready to read commands.
 *
 * <p>The command lines hold only letters, digits, plain signs and what stands between single
 * quotes, so that every login shell reads them alike. The password goes out only when sudo asks
 * with a word that was made up for this one time: else it would become the input of the shell.
 */
final class SudoShell {
    private static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]*\\$?");

    /** The messages of sudo and sudo-rs for an unknown user. */
    private static final Pattern NO_USER = Pattern.compile("unknown user|user '.*' not found");

    /**
     * The messages for a wrong password. For an expired account sudo says "reset your password and
     * try again", which is none.
     */
    private static final Pattern WRONG_PASSWORD =
            Pattern.compile("(?<!password and )try again|incorrect password");

    /** The message of {@code env} for an unknown program, in whatever language. */
    private static final Pattern NO_SUDO =
            Pattern.compile("^env: \\W*sudo\\W*: ", Pattern.MULTILINE);

    private static final String BECOME =
            "exec " + ShellEnvironmentReset.WITHOUT + " /bin/sh -s " + ShellProcessId.MARK;

    private SudoShell() {}

    /**
     * Runs sudo in the C locale, because its messages are parsed, and passes the login's {@code
     * LC_ALL} as an argument. Only /bin/sh expands variables here: the login shell may be csh or
     * fish.
     */
    private static String sudoCommand(String user, String nonce) {
        return ("exec /bin/sh -c 'exec env LC_ALL=C \"$@\" \"${LC_ALL-}\"' sh"
                        + " sudo -H -S -p 'ask-%s' -u %s --"
                        + " /bin/sh -c 'echo ok-%s >&2; export RAPPEL_LC_ALL=\"$1\"; %s' sh")
                .formatted(nonce, user, nonce, BECOME);
    }

    /** A word that nobody can have known before. */
    static String nonce() {
        byte[] bytes = new byte[12];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Whether these rights are another user's than the one who logged in. */
    static boolean needed(SshConnection connection, RunAs rights) {
        return rights.user().filter(user -> !user.equals(connection.user())).isPresent();
    }

    /** Whether whoever is logged in may end a process of this user. */
    static boolean isOver(SshConnection connection, String user) {
        return user.equals(connection.user()) || connection.user().equals("root");
    }

    /** The rights with which a process of this user can be ended, the least ones first. */
    static List<RunAs> over(SshConnection connection, String user) {
        return isOver(connection, user)
                ? List.of(RunAs.LOGIN)
                : List.of(RunAs.of(user), RunAs.of("root")).stream().distinct().toList();
    }

    /**
     * Starts a shell, which has done what {@link ShellEnvironmentReset} asks before it reads more.
     */
    static RemoteCommand shell(SshConnection connection, RunAs rights)
            throws Failure, IOException, InterruptedException {
        RemoteCommand exec = start(connection, rights);
        byte[] reset = ShellEnvironmentReset.RESET.getBytes(StandardCharsets.US_ASCII);
        int _ = exec.send(reset, reset.length, PATIENCE);
        return exec;
    }

    private static RemoteCommand start(SshConnection connection, RunAs rights)
            throws Failure, IOException, InterruptedException {
        if (!needed(connection, rights)) {
            return RemoteCommand.start(connection, "exec /bin/sh -c '" + BECOME + "'");
        }
        String user = rights.user().orElseThrow();
        if (!USER.matcher(user).matches()) {
            throw Failure.of(Failure.Kind.INVALID, "\"" + user + "\" cannot be a user's name")
                    .help("correct become_user");
        }
        String nonce = nonce();
        RemoteCommand exec = RemoteCommand.start(connection, sudoCommand(user, nonce));
        try {
            converse(exec, connection, user, nonce);
            return exec;
        } catch (Failure | InterruptedException e) {
            exec.abandon();
            throw e;
        }
    }

    private enum Turn {
        IN,
        ASKED,
        ENDED
    }

    private static void converse(
            RemoteCommand exec, SshConnection connection, String user, String nonce)
            throws Failure, InterruptedException {
        byte[] ok = ("ok-" + nonce + "\n").getBytes(StandardCharsets.US_ASCII);
        byte[] ask = ("ask-" + nonce).getBytes(StandardCharsets.US_ASCII);
        StringBuilder said = new StringBuilder();
        boolean answered = false;
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            Turn turn = exec.await((out, err) -> turn(err, ok, ask, said), end);
            if (turn == null) {
                throw refused(connection, user, said + exec.rest(true))
                        .why("sudo did not answer within " + PATIENCE.toSeconds() + " s");
            }
            switch (turn) {
                case IN -> {
                    return;
                }
                case ENDED -> {
                    if (exec.broken()) {
                        throw Failure.of(
                                        Failure.Kind.UNREACHABLE,
                                        "the connection to %s broke"
                                                .formatted(connection.target().name()))
                                .why("it broke while sudo was starting a shell for " + user);
                    }
                    String words = said + exec.rest(true);
                    if (NO_USER.matcher(words).find()) {
                        // The host is well, and an earlier task may make the user.
                        throw Failure.of(Failure.Kind.FAILED, "cannot become " + user)
                                .why("there is no user " + user + " there")
                                .help("see `become_user`, or make that user first");
                    }
                    throw refused(connection, user, words).why(reason(words, answered));
                }
                case ASKED -> {
                    Value.Secret password = connection.target().becomePassword().orElse(null);
                    if (password == null) {
                        throw refused(connection, user, "")
                                .why("sudo asks for a password and none was given");
                    }
                    if (connection.isDoubtful()) {
                        throw refused(connection, user, "")
                                .why(
                                        "sudo asks for a password, and a host whose key is not the"
                                                + " known one gets none");
                    }
                    if (answered) {
                        throw refused(connection, user, "").why("sudo rejected the password");
                    }
                    byte[] line =
                            (ShellQuoting.word(password) + "\n").getBytes(StandardCharsets.UTF_8);
                    int _ = exec.send(line, line.length, PATIENCE);
                    answered = true;
                }
            }
        }
    }

    private static @org.jspecify.annotations.Nullable Turn turn(
            PendingBytes err, byte[] ok, byte[] ask, StringBuilder said) {
        String text = new String(err.all(), StandardCharsets.UTF_8);
        int in = text.indexOf(new String(ok, StandardCharsets.US_ASCII));
        String prompt = new String(ask, StandardCharsets.US_ASCII);
        int asked = text.indexOf(prompt);
        if (asked >= 0 && (in < 0 || asked < in)) {
            said.append(text, 0, asked);
            err.drop(
                    text.substring(0, asked + prompt.length())
                            .getBytes(StandardCharsets.UTF_8)
                            .length);
            return Turn.ASKED;
        }
        if (in >= 0) {
            err.drop(err.size());
            return Turn.IN;
        }
        return err.ended() ? Turn.ENDED : null;
    }

    static String reason(String words, boolean answered) {
        List<String> lines =
                ShellQuoting.lastLines(words, 20).stream()
                        .filter(line -> !line.contains("unable to resolve host"))
                        .toList();
        if (WRONG_PASSWORD.matcher(words).find()) {
            return "sudo rejected the password";
        }
        if (NO_SUDO.matcher(words).find()) {
            return "there is no sudo on it";
        }
        return lines.isEmpty()
                ? "sudo ended without a message" + (answered ? " after the password" : "")
                : "it said: " + lines.getFirst();
    }

    private static Failure refused(SshConnection connection, String user, String said) {
        return Failure.of(
                        Failure.Kind.UNREACHABLE,
                        "%s: sudo does not let %s act as %s"
                                .formatted(connection.target().name(), connection.user(), user))
                .help(help(connection.user(), user, connection.byHand(), said))
                .evidence(ShellQuoting.lastLines(said, 5));
    }

    /**
     * The remedy, by sudo's own words.
     *
     * @param login who logs in
     * @param byHand the words that lead to the host
     * @param said empty where it only wants another password
     */
    static String help(String login, String user, String byHand, String said) {
        if (said.contains("tty to run sudo")) {
            return "sudo wants a terminal, and there is none: in the host's sudoers write Defaults:"
                    + login
                    + " !requiretty";
        }
        if (NO_SUDO.matcher(said).find()) {
            return "install sudo there, or log in as " + user + ": ansible_user";
        }
        String test = "%s sudo -n -u %s /bin/sh -c id".formatted(byHand, user);
        if (said.contains("not in the sudoers") || said.contains("not allowed to")) {
            return "let %s run /bin/sh as %s in the host's sudoers; this must work: %s"
                    .formatted(login, user, test);
        }
        return said.isBlank() || WRONG_PASSWORD.matcher(said).find()
                ? "give sudo's password with -K or the variable ansible_become_password; without one"
                        + " this must work: "
                        + test
                : "see what it answers: " + test;
    }
}
