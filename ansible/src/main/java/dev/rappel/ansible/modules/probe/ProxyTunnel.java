package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.net.RequestTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** A view of a host whose TCP connections go through an HTTP proxy's CONNECT method. */
final class ProxyTunnel extends ForwardingHost {
    private static final int MAX_REPLY_BYTES = 1 << 14;

    private final RequestTarget proxy;
    private final Optional<String> authorization;

    ProxyTunnel(HostAccess host, RequestTarget proxy, Optional<String> authorization) {
        super(host);
        this.proxy = proxy;
        this.authorization = authorization;
    }

    @Override
    public ByteChannel connect(String address, int port, Duration deadline) throws Failure, InterruptedException {
        String authority = (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
        String request = "CONNECT " + authority + " HTTP/1.1\r\nHost: " + authority + "\r\n"
                + authorization
                        .map(value -> "Proxy-Authorization: " + value + "\r\n")
                        .orElse("") + "\r\n";
        ByteChannel channel = super.connect(proxy.host(), proxy.port(), deadline);
        // Closing the channel is the only way to end a read that blocks.
        Thread watchdog = Threads.start("proxy timeout", () -> closeAfter(channel, deadline));
        try {
            String status = exchange(channel, request).lines().findFirst().orElse("");
            if (!status.matches("HTTP/1\\.[01] 200.*")) {
                throw new IOException("it answered " + status);
            }
            return channel;
        } catch (IOException e) {
            closeAfter(channel, Duration.ZERO);
            throw Failure.of(Failure.Kind.FAILED, "the proxy " + proxy.host() + " did not connect to " + authority)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        } finally {
            watchdog.interrupt();
        }
    }

    /** Reads byte by byte, because everything after the reply's header belongs to the tunnel. */
    private static String exchange(ByteChannel channel, String request) throws IOException {
        ByteBuffer out = StandardCharsets.US_ASCII.encode(request);
        while (out.hasRemaining()) {
            channel.write(out);
        }
        StringBuilder reply = new StringBuilder();
        ByteBuffer in = ByteBuffer.allocate(1);
        while (reply.indexOf("\r\n\r\n", reply.length() - 4) < 0) {
            if (channel.read(in.clear()) < 0 || reply.length() > MAX_REPLY_BYTES) {
                throw new IOException("it sent no complete reply");
            }
            reply.append(StandardCharsets.ISO_8859_1.decode(in.flip()));
        }
        return reply.toString();
    }

    private static void closeAfter(ByteChannel channel, Duration delay) {
        try {
            Thread.sleep(delay);
            channel.close();
        } catch (InterruptedException | IOException _) {
            // The tunnel is established, or the channel is closed already.
        }
    }
}
