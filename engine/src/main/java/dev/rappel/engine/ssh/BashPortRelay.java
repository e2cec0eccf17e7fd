package dev.rappel.engine.ssh;

import dev.rappel.engine.ssh.shell.ShellEnvironmentReset;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.SshCommandChannel;
import dev.rappel.engine.ssh.transport.SshConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;

/**
 * Relays a TCP connection through bash on the host. Used when {@code AllowTcpForwarding} is off, as
 * hardening guides such as CIS recommend.
 */
final class BashPortRelay {
    /** Addresses that are safe to pass to a login shell unquoted. */
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9_.:%-]+");

    private static final Pattern REASON = Pattern.compile("/dev/tcp/\\S+: (?<reason>.+)");

    /**
     * The relay command. Its arguments are an address, a port and a nonce that it prints once connected. Its
     * processes form one process group, which is killed when either direction of the connection closes.
     */
    private static final String COMMAND = "exec "
            + ShellEnvironmentReset.ENV_PREFIX
            + " -u BASH_ENV LC_ALL=C bash -c 'exec 2>&1; exec 3<>/dev/tcp/$0/$1 || exit 1; echo; echo $2;"
            + " exec 2>/dev/null; { cat <&3; kill 0; } & cat >&3; kill 0' ";

    private BashPortRelay() {}

    /**
     * Opens the relay.
     *
     * @param forbidden the error with which sshd refused to forward; rethrown if bash cannot relay either
     * @param lacksSession is set from the request for a session until the host grants it
     * @throws IOException if the host cannot connect to the port; contains the host's error message
     */
    static Channel open(
            SshConnection connection, String address, int port, OpenFailException forbidden, AtomicBoolean lacksSession)
            throws IOException, InterruptedException {
        if (!ADDRESS.matcher(address).matches()) {
            throw forbidden;
        }
        String nonce = SudoShell.nonce();
        lacksSession.set(true);
        Session.Command command = SshCommandChannel.open(connection, COMMAND + address + " " + port + " " + nonce);
        lacksSession.set(false);
        Optional<String> error = readUntil("\n" + nonce + "\n", command.getInputStream());
        if (error.isEmpty()) {
            return command;
        }
        command.close();
        Matcher reason = REASON.matcher(error.get());
        throw reason.find() ? new IOException(reason.group("reason")) : forbidden;
    }

    /**
     * Reads up to the marker, skipping output of shell startup files. Returns everything read if
     * the marker never arrives.
     */
    private static Optional<String> readUntil(String mark, InputStream from) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int next;
        while ((next = from.read()) >= 0) {
            output.write(next);
            if (next == '\n' && output.toString(StandardCharsets.UTF_8).endsWith(mark)) {
                return Optional.empty();
            }
        }
        return Optional.of(output.toString(StandardCharsets.UTF_8));
    }
}
