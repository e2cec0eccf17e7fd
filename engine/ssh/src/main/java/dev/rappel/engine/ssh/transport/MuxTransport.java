package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.ConnectionImpl;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.AbstractDirectChannel;
import net.schmizz.sshj.transport.TransportException;

/**
 * Carries SSHJ's channels over the control socket of an ssh master. In proxy mode (OpenSSH's {@code PROTOCOL.mux}, since 7.4),
 * the master relays the packets of the connection protocol. Sessions, tunnels, signals and flow control therefore use the same
 * code with both transports, and need no further process.
 */
final class MuxTransport implements EstablishedTransport {
    private static final int HELLO = 1;
    private static final int VERSION = 4;
    private static final int REQUEST_PROXY = 0x1000000f;
    private static final int PROXY_GRANTED = 0x8000000f;
    private static final int MAX_FRAME_BYTES = 512 << 10;
    private static final int BUFFER_BYTES = 64 << 10;

    /** TCP acknowledges a packet of this size without a delay. */
    private static final int BULK_BYTES = 16 << 10;

    private final Config config;
    private final Path path;
    private final SocketChannel socket;
    private final Runnable onEnd;
    private final ConnectionImpl channels;
    private final AtomicBoolean running = new AtomicBoolean(true);
    private volatile boolean acknowledges;

    /**
     * The frames to send; an empty one ends the writer. Callers do not write themselves, because interrupting one would close the
     * socket. The channels' windows limit the size.
     */
    private final BlockingQueue<ByteBuffer> outgoing = new LinkedBlockingQueue<>();

    private MuxTransport(Config config, Path path, Runnable onEnd) throws IOException {
        this.config = config;
        this.path = path;
        this.onEnd = onEnd;
        this.socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        this.channels = new ConnectionImpl(this, KeepAliveProvider.HEARTBEAT);
    }

    /** @param onEnd runs when the connection is closed or lost */
    static MuxTransport open(Config config, Path path, Runnable onEnd) throws IOException {
        MuxTransport transport = new MuxTransport(config, path, onEnd);
        transport.request(HELLO, VERSION);
        transport.request(REQUEST_PROXY, 0);
        Threads.start("ssh writer", transport::send);
        Threads.start("ssh reader", transport::receive);
        return transport;
    }

    /**
     * Answers the host's packets with empty ones, which carry TCP's acknowledgement. A jump host's sshd leaves Nagle's algorithm on
     * while it has no session, and would hold back the rest of a reply for 40 ms. {@link LowLatencySocket} has an option for this,
     * but the socket is ssh's.
     */
    void acknowledgePromptly() {
        acknowledges = true;
    }

    ConnectionImpl channels() {
        return channels;
    }

    Path path() {
        return path;
    }

    private void request(int type, int argument) {
        outgoing.add(
                ByteBuffer.allocate(12).putInt(8).putInt(type).putInt(argument).flip());
    }

    private void send() {
        try {
            for (ByteBuffer frame = outgoing.take(); frame.hasRemaining(); frame = outgoing.take()) {
                while (frame.hasRemaining()) {
                    socket.write(frame);
                }
            }
        } catch (IOException | InterruptedException e) {
            die(e);
        }
    }

    private void receive() {
        try (socket) {
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket), BUFFER_BYTES));
            if (frame(in).readUInt32AsInt() != HELLO || frame(in).readUInt32AsInt() != PROXY_GRANTED) {
                throw new IOException(
                        "the installed ssh refuses to share its connection; OpenSSH 7.4 or later is required");
            }
            // ssh closes the socket first. If we did, a channel that the host has refused would make it abort.
            while (true) {
                SSHPacket packet = frame(in);
                byte _ = packet.readByte(); // the length of the padding, always 0
                if (isRunning()) {
                    if (acknowledges && in.available() == 0 && packet.available() < BULK_BYTES) {
                        enqueue(new SSHPacket(Message.IGNORE).putString(""));
                    }
                    handle(packet.readMessageID(), packet);
                }
            }
        } catch (EOFException e) {
            die(new IOException("ssh has lost the connection", e));
        } catch (IOException | RuntimeException e) {
            die(e);
        }
    }

    private static SSHPacket frame(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IOException("ssh sent a packet of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return new SSHPacket(bytes);
    }

    /** Whether the host answers. The master relays no global request, so this asks for a channel that every host refuses. */
    boolean responds(Duration timeout) throws SSHException {
        return new Ping().isAnswered(timeout);
    }

    private final class Ping extends AbstractDirectChannel {
        Ping() {
            super(channels, "keepalive@openssh.com");
        }

        boolean isAnswered(Duration timeout) throws SSHException {
            write(buildOpenReq());
            try {
                return openEvent.tryAwait(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (OpenFailException _) {
                return true;
            }
        }
    }

    @Override
    public long write(SSHPacket packet) throws TransportException {
        if (!isRunning()) {
            throw new TransportException("the connection was lost");
        }
        enqueue(packet);
        return 0; // The sequence numbers are the master's.
    }

    private void enqueue(SSHPacket packet) {
        int length = packet.available();
        outgoing.add(ByteBuffer.allocate(length + 5)
                .putInt(length + 1)
                .put((byte) 0)
                .put(packet.array(), packet.rpos(), length)
                .flip());
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws SSHException {
        channels.handle(message, packet);
    }

    @Override
    public Config getConfig() {
        return config;
    }

    @Override
    public boolean isRunning() {
        return running.get();
    }

    @Override
    public void die(Exception cause) {
        if (!running.getAndSet(false)) {
            return;
        }
        outgoing.add(ByteBuffer.allocate(0));
        onEnd.run();

        channels.notifyError(new TransportException(String.valueOf(cause.getMessage()), cause));
    }
}
