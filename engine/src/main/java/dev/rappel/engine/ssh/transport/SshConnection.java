package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/** An authenticated SSH connection to a host. Thread-safe. */
public final class SshConnection implements Connection {
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(5);

    /** The highest round-trip time at which 1 MB in flight sustains 50 MB/s. */
    private static final Duration LOW_LATENCY = Duration.ofMillis(20);

    private final SshTarget target;
    private final String user;
    private final SSHClient client;
    private final Optional<SshConnection> via;
    private final Optional<DirectConnection> tunnel;
    private final boolean hostKeyChanged;
    private final String sshCommand;
    private final List<SshConnection> extraConnections = new CopyOnWriteArrayList<>();
    private volatile @Nullable Opener opener;

    /** Opens an additional connection to the same host. */
    public interface Opener {
        SshConnection make() throws Failure, InterruptedException;
    }

    /**
     * @param via the connection to the jump host, if any
     * @param tunnel the channel through the jump host
     * @param hostKeyChanged whether the host key has changed and the configuration allows
     *     connecting anyway
     * @param sshCommand the equivalent OpenSSH command
     */
    SshConnection(
            SshTarget target,
            String user,
            SSHClient client,
            Optional<SshConnection> via,
            Optional<DirectConnection> tunnel,
            boolean hostKeyChanged,
            String sshCommand) {
        this.target = target;
        this.user = user;
        this.client = client;
        this.via = via;
        this.tunnel = tunnel;
        this.hostKeyChanged = hostKeyChanged;
        this.sshCommand = sshCommand;
    }

    @Override
    public boolean hasChangedHostKey() {
        return hostKeyChanged;
    }

    /** Returns the equivalent OpenSSH command, for help messages. */
    public String sshCommand() {
        return sshCommand;
    }

    @Override
    public SshTarget target() {
        return target;
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public String commandPrefix() {
        return sshCommand + " ";
    }

    @Override
    public CommandChannel start(String commandLine) throws IOException, InterruptedException {
        return new SshCommandChannel(SshCommandChannel.open(this, commandLine));
    }

    public SSHClient client() {
        return client;
    }

    /** Enables additional connections to this host; see {@link #session}. */
    public void allowAdditionalConnections(Opener opener) {
        this.opener = opener;
    }

    /**
     * Opens a session. A host may allow only a few sessions per connection ({@code MaxSessions}, for which hardening
     * guides recommend two), so additional connections may be needed. Closing this connection also closes the
     * additional ones.
     *
     * @param grow whether an additional connection may be opened
     * @throws OpenFailException if no session is currently available
     */
    public Session session(boolean grow) throws IOException, InterruptedException {
        OpenFailException full;
        try {
            return TwoStreamSession.start(client);
        } catch (OpenFailException e) {
            full = e;
        }
        for (SshConnection one : extraConnections) {
            try {
                return TwoStreamSession.start(one.client);
            } catch (OpenFailException e) {
                full = e;
            }
        }
        Opener factory = opener;
        if (!grow || factory == null) {
            throw full;
        }
        try {
            SshConnection next = factory.make();
            extraConnections.add(next);
            return TwoStreamSession.start(next.client);
        } catch (Failure refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    @Override
    public boolean isAlive() {
        return client.isConnected()
                && client.isAuthenticated()
                && extraConnections.stream().allMatch(SshConnection::isAlive);
    }

    /**
     * Returns the first unresponsive connection among the jump hosts and the target host. This check can take several
     * seconds, so call it only after a failure.
     */
    public Optional<SshConnection> firstUnresponsive() throws InterruptedException {
        Optional<SshConnection> before = via.isPresent() ? via.get().firstUnresponsive() : Optional.empty();
        return before.isPresent() || responds() ? before : Optional.of(this);
    }

    @Override
    public boolean hasLowLatency() throws InterruptedException {
        long began = System.nanoTime();
        return responds() && System.nanoTime() - began < LOW_LATENCY.toNanos();
    }

    private boolean responds() throws InterruptedException {
        try {
            return client.getConnection()
                            .sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                            .tryRetrieve(PING_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    != null;
        } catch (SSHException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // Rejecting the request also counts as a response.
            return client.isConnected();
        }
    }

    /** Closes the connection and all its channels immediately. */
    @Override
    public void close() {
        extraConnections.forEach(SshConnection::close);
        try {
            client.disconnect();
        } catch (IOException e) {
            // Already closed.
        }
        if (tunnel.isPresent()) {
            try {
                tunnel.get().close();
            } catch (IOException e) {
                // The connection to the jump host is already closed.
            }
        }
    }
}
