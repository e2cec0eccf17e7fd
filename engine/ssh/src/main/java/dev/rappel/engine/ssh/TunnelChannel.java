package dev.rappel.engine.ssh;

import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.OpenFailException;

/**
 * A TCP connection tunneled through a host's SSH connection, without a local listening port.
 * Interrupting a thread that is blocked on it closes the channel.
 */
final class TunnelChannel implements ByteChannel {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    /** bash reports a name that does not resolve as an invalid argument. */
    private static final Set<String> BASH_NO_ROUTE =
            Set.of("No route to host", "Host is unreachable", "Network is unreachable", "Invalid argument");

    private final Channel channel;
    private volatile boolean open = true;

    private TunnelChannel(Channel channel) {
        this.channel = channel;
    }

    static TunnelChannel open(SshConnection connection, String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        return open(connection, address, port, deadline, lacksSession -> dial(connection, address, port, lacksSession));
    }

    /** sshd would keep a forwarded connection open for as long as it takes TCP to give up a lost link. */
    static TunnelChannel openForDownload(SshConnection connection, String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        return open(connection, address, port, deadline, lacksSession -> {
            Optional<Channel> relay = BashPortRelay.openWatched(connection, address, port, lacksSession);
            return relay.isPresent() ? relay.get() : dial(connection, address, port, lacksSession);
        });
    }

    private interface Dial {
        Channel open(AtomicBoolean lacksSession) throws IOException, InterruptedException;
    }

    private static TunnelChannel open(SshConnection connection, String address, int port, Duration deadline, Dial dial)
            throws Failure, InterruptedException {
        AtomicBoolean lacksSession = new AtomicBoolean();
        CompletableFuture<Channel> opening = new CompletableFuture<>();
        PooledTask.start("tunnel", () -> {
            try {
                opening.complete(dial.open(lacksSession));
            } catch (IOException | InterruptedException e) {
                opening.completeExceptionally(e);
            }
        });
        try {
            return new TunnelChannel(opening.get(deadline.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException e) {
            if (lacksSession.get() && connection.isAlive()) {
                throw noSession(connection, address, port);
            }
            String error =
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
            if (e.getCause() instanceof OpenFailException refusal && isForbidden(refusal)) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "sshd on %s forbids connections to %s port %d"
                                        .formatted(connection.target().name(), address, port))
                        .reason(PortReason.FORWARDING_FORBIDDEN)
                        .why(error)
                        .help("on the host, sshd -T | grep -i allowtcpforwarding must print yes");
            }
            throw failed(connection, address, port)
                    .reason(reasonOf(
                            error,
                            e.getCause() instanceof OpenFailException open
                                    && open.getReason() == OpenFailException.Reason.CONNECT_FAILED))
                    .why(
                            error.toLowerCase(java.util.Locale.ROOT).contains("open failed")
                                            || error.contains("Opening `direct-tcpip`")
                                    ? "nothing is listening on that port, or sshd forbids forwarding: " + error
                                    : error)
                    .help("on the host, check the listening ports with ss -ltn; sshd -T | grep -i allowtcpforwarding"
                            + " must print yes");
        } catch (TimeoutException | InterruptedException e) {
            // Close the channel if it opens after all.
            var _ = opening.thenAccept(late -> new TunnelChannel(late).close());
            if (e instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            if (lacksSession.get()) {
                throw noSession(connection, address, port);
            }
            throw failed(connection, address, port)
                    .reason(PortReason.TIMEOUT)
                    .why("no response within " + deadline.toMillis() + " ms");
        }
    }

    /**
     * Classifies a connection error from sshd or bash, both of which report the {@code strerror} text of {@code
     * connect(2)}.
     *
     * @param attempted whether sshd reported that it tried to connect; it does not always say why that failed
     */
    static Failure.Reason reasonOf(String error, boolean attempted) {
        if (error.contains("Connection refused")) {
            return PortReason.CONNECTION_REFUSED;
        }
        if (error.contains("timed out")) {
            return PortReason.TIMEOUT;
        }
        return attempted || BASH_NO_ROUTE.contains(error) ? PortReason.NO_ROUTE : Failure.Reason.UNKNOWN;
    }

    private static Channel dial(SshConnection connection, String address, int port, AtomicBoolean lacksSession)
            throws IOException, InterruptedException {
        try {
            return connection.forward(address, port);
        } catch (OpenFailException e) {
            if (isForbidden(e)) {
                return BashPortRelay.open(connection, address, port, lacksSession)
                        .orElseThrow(() -> e);
            }
            throw e;
        }
    }

    private static boolean isForbidden(OpenFailException refused) {
        return refused.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
    }

    /** Says nothing about the port, to which no connection was attempted. */
    private static Failure noSession(SshConnection connection, String address, int port) {
        return failed(connection, address, port)
                .reason(PortReason.NO_SESSION)
                .why("sshd forbids forwarding, and has granted no further session for a relay in time")
                .help("raise MaxSessions to 10, or set AllowTcpForwarding to local, in the host's sshd_config");
    }

    private static Failure failed(SshConnection connection, String address, int port) {
        return Failure.of(
                connection.isAlive() ? Failure.Kind.FAILED : Failure.Kind.UNREACHABLE,
                "cannot connect from %s to %s port %d"
                        .formatted(connection.target().name(), address, port));
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        if (!into.hasRemaining()) {
            return 0;
        }
        if (!into.hasArray()) {
            ByteBuffer heap = ByteBuffer.allocate(into.remaining());
            int count = read(heap);
            into.put(heap.flip());
            return count;
        }
        try {
            int count =
                    channel.getInputStream().read(into.array(), into.arrayOffset() + into.position(), into.remaining());
            into.position(into.position() + Math.max(0, count));
            return count;
        } catch (InterruptedIOException e) {
            throw interrupted();
        }
    }

    private ClosedByInterruptException interrupted() {
        close();
        Thread.currentThread().interrupt();
        return new ClosedByInterruptException();
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int before = from.remaining();
        long end = System.nanoTime() + STALL_TIMEOUT.toNanos();
        while (from.hasRemaining()) {
            if (!open || !channel.isOpen()) {
                throw new ClosedChannelException();
            }
            int chunkSize = (int) Math.min(from.remaining(), Math.min(32 * 1024, channel.getRemoteWinSize()));
            if (chunkSize > 0) {
                byte[] chunk = new byte[chunkSize];
                from.get(chunk);
                channel.getOutputStream().write(chunk);
                channel.getOutputStream().flush();
                end = System.nanoTime() + STALL_TIMEOUT.toNanos();
            } else if (System.nanoTime() - end > 0) {
                throw new IOException("the peer accepted no data for " + STALL_TIMEOUT.toSeconds() + " s");
            } else {
                try {
                    TimeUnit.MILLISECONDS.sleep(1);
                } catch (InterruptedException e) {
                    throw interrupted();
                }
            }
        }
        return before;
    }

    @Override
    public boolean isOpen() {
        return open && channel.isOpen();
    }

    /** Closes the channel asynchronously. */
    @Override
    public void close() {
        if (!open) {
            return;
        }
        open = false;
        PooledTask.start("tunnel", () -> {
            try {
                channel.close();
            } catch (IOException e) {
                // The channel was closed with its connection.
                open = false;
            }
        });
    }
}
