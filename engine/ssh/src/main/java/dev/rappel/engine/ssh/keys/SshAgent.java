package dev.rappel.engine.ssh.keys;

import dev.rappel.engine.platform.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.schmizz.sshj.common.Buffer;

/**
 * A client for ssh-agent (draft-miller-ssh-agent). Thread-safe: each request uses its own
 * connection.
 */
public final class SshAgent {
    private static final int REQUEST_IDENTITIES = 11;
    private static final int IDENTITIES = 12;
    private static final int SIGN_REQUEST = 13;
    private static final int SIGNATURE = 14;
    private static final int RSA_SHA2_512 = 4;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A key that the agent holds. */
    public record Identity(PublicKeyBlob key, String comment) {}

    private final Path socket;

    public SshAgent(Path socket) {
        this.socket = socket;
    }

    /** Lists the agent's keys, in the order in which the agent returns them. */
    public List<Identity> identities() throws IOException {
        Buffer.PlainBuffer response = send(new Buffer.PlainBuffer().putByte((byte) REQUEST_IDENTITIES), IDENTITIES);
        long count = response.readUInt32();
        List<Identity> identities = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            identities.add(new Identity(new PublicKeyBlob(response.readBytes()), response.readString()));
        }
        return identities;
    }

    public byte[] sign(PublicKeyBlob key, byte[] data) throws IOException {
        boolean rsa = key.type().filter(t -> t.startsWith("ssh-rsa")).isPresent();
        return send(
                        new Buffer.PlainBuffer()
                                .putByte((byte) SIGN_REQUEST)
                                .putBytes(key.bytes())
                                .putBytes(data)
                                .putUInt32(rsa ? RSA_SHA2_512 : 0),
                        SIGNATURE)
                .readBytes();
    }

    private Buffer.PlainBuffer send(Buffer.PlainBuffer request, int expected) throws IOException {
        byte[] body = request.getCompactData();
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Watchdog _ = Watchdog.of(channel)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            ByteBuffer out =
                    ByteBuffer.allocate(4 + body.length).putInt(body.length).put(body);
            out.flip();
            while (out.hasRemaining()) {
                channel.write(out);
            }
            int length = read(channel, 4).getInt();
            if (length < 1 || length > MAX_RESPONSE_BYTES) {
                throw new IOException("invalid response length from the agent: " + length + " bytes");
            }
            ByteBuffer in = read(channel, length);
            int kind = in.get() & 0xff;
            if (kind != expected) {
                throw new IOException("the agent refused the request");
            }
            byte[] rest = new byte[in.remaining()];
            in.get(rest);
            return new Buffer.PlainBuffer(rest);
        }
    }

    /**
     * Closes the channel after a timeout. An agent forwarded from a suspended machine accepts
     * requests but never responds. The timeout leaves time for a user to confirm a signature.
     */
    private record Watchdog(Thread thread) implements AutoCloseable {
        static Watchdog of(SocketChannel channel) {
            return new Watchdog(Threads.start("agent timeout", () -> {
                try {
                    Thread.sleep(TIMEOUT);
                    channel.close();
                } catch (InterruptedException | IOException e) {
                    // The agent responded in time.
                }
            }));
        }

        @Override
        public void close() {
            thread.interrupt();
        }
    }

    private static ByteBuffer read(SocketChannel channel, int length) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(length);
        while (in.hasRemaining()) {
            if (channel.read(in) < 0) {
                throw new EOFException("the agent closed the connection");
            }
        }
        return in.flip();
    }
}
