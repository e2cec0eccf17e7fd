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
import net.schmizz.sshj.connection.channel.direct.Session;

/**
 * Relays a TCP connection through bash on the host. Used when {@code AllowTcpForwarding} is off, as
 * hardening guides such as CIS recommend, and for a connection that the host must close by itself.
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
            + " exec 2>/dev/null; %s & cat >&3; kill 0' ";

    private static final String DOWNLOAD = "{ cat <&3; kill 0; }";

    /** Ends the relay once the I/O counters of the process that reads the socket have stood still for 30 s. */
    private static final String WATCHED_DOWNLOAD = "{ cat <&3 & reader=$!;"
            + " { still=0; while sleep 5 && now=$(cat /proc/$reader/io); do"
            + " [ \"$now\" = \"$last\" ] || still=0; last=$now; [ $((still += 1)) -le 6 ] || kill 0; done; } >/dev/null &"
            + " wait $reader; kill 0; }";

    private BashPortRelay() {}

    /**
     * Opens the relay, or returns empty if the host has no bash that can relay.
     *
     * @param lacksSession is set from the request for a session until the host grants it
     * @throws IOException if the host cannot connect to the port; contains the host's error message
     */
    static Optional<Channel> open(SshConnection connection, String address, int port, AtomicBoolean lacksSession)
            throws IOException, InterruptedException {
        return open(connection, address, port, lacksSession, DOWNLOAD);
    }

    /** Like {@link #open}, for a relay that ends once nothing has arrived from the port, or been passed on, for 30 s. */
    static Optional<Channel> openWatched(SshConnection connection, String address, int port, AtomicBoolean lacksSession)
            throws IOException, InterruptedException {
        return open(connection, address, port, lacksSession, WATCHED_DOWNLOAD);
    }

    private static Optional<Channel> open(
            SshConnection connection, String address, int port, AtomicBoolean lacksSession, String download)
            throws IOException, InterruptedException {
        if (!ADDRESS.matcher(address).matches()) {
            return Optional.empty();
        }
        String nonce = SudoShell.nonce();
        lacksSession.set(true);
        Session.Command command =
                SshCommandChannel.open(connection, COMMAND.formatted(download) + address + " " + port + " " + nonce);
        lacksSession.set(false);
        Optional<String> error = readUntil("\n" + nonce + "\n", command.getInputStream());
        if (error.isEmpty()) {
            return Optional.of(command);
        }
        command.close();
        Matcher reason = REASON.matcher(error.get());
        if (reason.find()) {
            throw new IOException(reason.group("reason"));
        }
        return Optional.empty();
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
