package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.Failure;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;
import org.jspecify.annotations.Nullable;

/** An authenticated SSH connection to a host, over either transport. Thread-safe. */
public final class SshConnection implements Connection {
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(5);

    /** The highest round-trip time at which 1 MB in flight sustains 50 MB/s. */
    private static final Duration LOW_LATENCY = Duration.ofMillis(20);

    private final SshTarget target;
    private final String user;
    private final net.schmizz.sshj.connection.Connection channels;
    private final Optional<SshConnection> via;
    private final List<Closeable> resources;
    private final boolean hostKeyChanged;
    private final String sshCommand;
    private final List<SshConnection> extraConnections = new CopyOnWriteArrayList<>();
    private volatile @Nullable Opener opener;
    private volatile SudoState sudo = new SudoState();
    private final AtomicBoolean lost = new AtomicBoolean();

    /** Opens an additional connection to the same host. */
    public interface Opener {
        SshConnection make() throws Failure, InterruptedException;
    }

    /**
     * @param hostKeyChanged whether the host key has changed and the configuration allows connecting anyway
     * @param resources what carries the channels, in the order in which it is closed
     */
    SshConnection(
            Hop hop,
            net.schmizz.sshj.connection.Connection channels,
            boolean hostKeyChanged,
            List<Closeable> resources) {
        this.target = hop.target();
        this.user = hop.settings().user();
        this.channels = channels;
        this.via = hop.route().jump();
        this.resources = resources;
        this.hostKeyChanged = hostKeyChanged;
        this.sshCommand = hop.explainer().sshCommand();
        if (!(channels.getTransport() instanceof MuxTransport)) {
            // SSHJ's transport still claims to be running while it tells its channels of the loss.
            channels.getTransport().setDisconnectListener((_, _) -> lost.set(true));
        }
    }

    /** Returns the master connection, if the installed ssh has logged in. */
    Optional<ControlMasterConnection> master() {
        return channels.getTransport() instanceof MuxTransport mux
                ? Optional.of(ControlMasterConnection.at(mux.path()))
                : Optional.empty();
    }

    /** Opens a TCP connection from the host. */
    public DirectConnection forward(String address, int port) throws IOException {
        DirectConnection tunnel = new DirectConnection(channels, address, port);
        tunnel.open();
        return tunnel;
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

    @Override
    public SudoState sudo() {
        return sudo;
    }

    /** Shares what is known about sudo with the command's other connections. */
    public void share(SudoState common) {
        sudo = common;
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
            return TwoStreamSession.start(channels);
        } catch (OpenFailException e) {
            full = e;
        }
        for (SshConnection one : extraConnections) {
            try {
                return TwoStreamSession.start(one.channels);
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
            return TwoStreamSession.start(next.channels);
        } catch (Failure refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    @Override
    public boolean isAlive() {
        return isRunning() && extraConnections.stream().allMatch(SshConnection::isAlive);
    }

    private boolean isRunning() {
        return !lost.get() && channels.getTransport().isRunning();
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
            if (channels.getTransport() instanceof MuxTransport mux) {
                return mux.responds(PING_TIMEOUT);
            }
            return channels.sendGlobalRequest("keepalive@openssh.com", true, new byte[0])
                            .tryRetrieve(PING_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    != null;
        } catch (SSHException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // Rejecting the request also counts as a response.
            return isRunning();
        }
    }

    /** Closes the connection and all its channels immediately. */
    @Override
    public void close() {
        extraConnections.forEach(SshConnection::close);
        for (Closeable resource : resources) {
            try {
                resource.close();
            } catch (IOException e) {
                // Already closed.
            }
        }
    }
}
