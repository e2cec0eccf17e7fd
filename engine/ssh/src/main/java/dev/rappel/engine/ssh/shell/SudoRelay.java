package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Starts a shell through a sudo that records input or output, without passing keys, file content and secrets through
 * that record. The login user relays the shell's streams through named pipes instead, and the shell writes an {@link
 * AuditRecord} of what it runs to sudo. The login, the policy and the event log of sudo apply as usual.
 */
final class SudoRelay {
    private static final String RELAY = ShellResource.compact(SudoRelay.class, "sudo-relay.sh");

    private SudoRelay() {}

    static RemoteCommand start(Connection connection, String user) throws Failure, IOException, InterruptedException {
        String nonce = SudoShell.nonce();
        // Copies the audit record from sudo's input to its output, so that either kind of log has it.
        String connect = """
            echo ok-%1$s >&2; read -r pipes || exit
            exec 3<&0 5>&2; (cat <&3 2>/dev/null 5>&- &)
            exec 4>"$pipes/log" <"$pipes/in" >"$pipes/out" 2>"$pipes/err" 3<&-
            echo connected-%1$s >&5; exec %2$s 5>&-""".formatted(nonce, SudoShell.shellCommand(connection));
        // One compound command, so that the shell has read all of it before anything else is sent.
        String script = "{\nnonce=%s\n%s%s\n}\n"
                .formatted(nonce, RELAY, SudoShell.sudoCommand(user, nonce, ShellQuoting.quoted(connect), ""));
        RemoteCommand exec = RemoteCommand.start(connection, "exec /bin/sh -s");
        try {
            send(exec, script);
            var _ = new SudoLogin(exec, connection, user, nonce).await();
            send(exec, "open-" + nonce + "\n");
            awaitConnection(exec, connection, nonce);
            send(exec, "start-" + nonce + "\n" + AuditRecord.FUNCTIONS);
            exec.markRelayed();
            return exec;
        } catch (Failure | InterruptedException e) {
            exec.abandon();
            throw e;
        }
    }

    private static void awaitConnection(RemoteCommand exec, Connection connection, String nonce)
            throws Failure, InterruptedException {
        byte[] mark = ("connected-" + nonce + "\n").getBytes(StandardCharsets.US_ASCII);
        Boolean connected = exec.await(
                (_, err) -> {
                    if (err.find(mark) < 0) {
                        return err.ended() ? false : null;
                    }
                    err.drop(err.size());
                    return true;
                },
                System.nanoTime() + SudoLogin.TIMEOUT.toNanos());
        if (connected == null || !connected) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            connection.target().name() + ": cannot keep secrets out of sudo's I/O log")
                    .why("the shell that sudo has started cannot open the login user's named pipes in /dev/shm or /tmp")
                    .evidence(ShellQuoting.lastLines(exec.rest(true), 5))
                    .help(
                            "give both users the same /dev/shm, or add to the host's sudoers: Defaults:%s !log_input, !log_output"
                                    .formatted(connection.user()));
        }
    }

    private static void send(RemoteCommand exec, String text) throws InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int _ = exec.send(bytes, bytes.length, SudoLogin.TIMEOUT);
    }
}
