package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.platform.RandomHex;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Starts {@code /bin/sh} on a host as a given user, ready to read commands.
 *
 * <p>The command lines contain only letters, digits, plain punctuation and single-quoted strings,
 * so that every login shell parses them the same way.
 */
public final class SudoShell {
    public static final RunAs ROOT = RunAs.of("root");

    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]*\\$?");

    /** Prints what the standard streams of the calling shell are connected to. */
    private static final String STREAMS = "readlink /proc/$$/fd/0 /proc/$$/fd/1 /proc/$$/fd/2";

    private SudoShell() {}

    /**
     * Returns the command line that starts sudo. It runs in the C locale, because its messages are parsed, and gets the
     * original {@code LC_ALL} as an argument. Variables are expanded by /bin/sh only, because the login shell may be csh
     * or fish. The code runs only after an {@code exec}, which sudo's {@code noexec} forbids.
     *
     * @param code quoted shell code
     * @param argument what the code gets as $1; it is expanded outside of sudo
     */
    static String sudoCommand(String user, String nonce, String code, String argument) {
        return ("exec /bin/sh -c 'exec env LC_ALL=C \"$@\" \"${LC_ALL-}\" \"%s\"' sh"
                        + " sudo -H -S -p 'ask-%s' -u %s --"
                        + " /bin/sh -c 'export RAPPEL_LC_ALL=\"$2\"; exec %s /bin/sh -c \"$1\" sh \"$3\"' sh %s")
                .formatted(argument, nonce, user, ShellEnvironmentReset.ENV_PREFIX, code);
    }

    /** A local shell has no mark: it has no sshd ancestor, so other runs would take it for an {@link OrphanedScript}. */
    static String shellCommand(Connection connection) {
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

    /** Starts a shell and applies {@link ShellEnvironmentReset} to it. sudo may record its input and output. */
    public static RemoteCommand shell(Connection connection, RunAs runAs)
            throws Failure, IOException, InterruptedException {
        return reset(
                needed(connection, runAs) ? throughSudo(connection, user(runAs)) : asLoginUser(connection), connection);
    }

    /** Like {@link #shell}, for keys, the content of files and secrets. None of its input or output is recorded. */
    public static RemoteCommand shellForData(Connection connection, RunAs runAs)
            throws Failure, IOException, InterruptedException {
        if (!needed(connection, runAs)) {
            return shell(connection, runAs);
        }
        String user = user(runAs);
        if (!connection.sudo().isRecorded(connection.target().name(), user)) {
            RemoteCommand exec = throughSudo(connection, user);
            if (!connection.sudo().isRecorded(connection.target().name(), user)) {
                return reset(exec, connection);
            }
            exec.finish();
        }
        return reset(SudoRelay.start(connection, user), connection);
    }

    private static RemoteCommand reset(RemoteCommand exec, Connection connection) throws InterruptedException {
        byte[] reset = ShellEnvironmentReset.script(connection).getBytes(StandardCharsets.UTF_8);
        int _ = exec.send(reset, reset.length, SudoLogin.TIMEOUT);
        return exec;
    }

    private static RemoteCommand asLoginUser(Connection connection) throws IOException, InterruptedException {
        return RemoteCommand.start(
                connection,
                "exec /bin/sh -c 'exec %s %s'".formatted(ShellEnvironmentReset.ENV_PREFIX, shellCommand(connection)));
    }

    private static String user(RunAs runAs) throws Failure {
        String user = runAs.user().orElseThrow();
        if (!USER.matcher(user).matches()) {
            throw Failure.of(Failure.Kind.INVALID, "\"" + user + "\" is not a valid user name")
                    .help("fix become_user");
        }
        return user;
    }

    /** A shell counts as recorded unless it has the very streams of the session, whatever sudo's configuration says. */
    private static RemoteCommand throughSudo(Connection connection, String user)
            throws Failure, IOException, InterruptedException {
        String nonce = nonce();
        String code = "'w=recorded; [ \"$1\" ] && [ \"$1\" = \"$(%s)\" ] && w=ok; echo $w-%s >&2; exec %s'"
                .formatted(STREAMS, nonce, shellCommand(connection));
        RemoteCommand exec = RemoteCommand.start(connection, sudoCommand(user, nonce, code, "$(" + STREAMS + ")"));
        try {
            if (new SudoLogin(exec, connection, user, nonce).await() == SudoLogin.State.RECORDED) {
                connection.sudo().markRecorded(connection.target().name(), user);
            }
            return exec;
        } catch (Failure | InterruptedException e) {
            exec.abandon();
            throw e;
        }
    }
}
