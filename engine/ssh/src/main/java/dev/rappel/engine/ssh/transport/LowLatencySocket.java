package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SourceAddress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;

/**
 * A socket with Nagle's algorithm disabled and {@code TCP_QUICKACK} set again after each read,
 * because OpenSSH before 9.6 otherwise waits for delayed ACKs.
 *
 * <p>It also keeps the first bytes received, to report when the peer is not an SSH server.
 */
final class LowLatencySocket extends Socket {
    private static final int GREETING_BYTES = 512;

    private final byte[] first = new byte[GREETING_BYTES];
    private volatile int kept;

    private static LowLatencySocket to(InetSocketAddress address, int timeoutMillis, SourceAddress source)
            throws IOException {
        LowLatencySocket socket = new LowLatencySocket();
        try {
            socket.setTcpNoDelay(true);
            source.bind(socket, address.getAddress());
            socket.connect(address, timeoutMillis);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Connects to the first reachable address. The timeout is divided among the addresses, because an unreachable
     * address may never respond.
     */
    static LowLatencySocket toFirst(List<InetAddress> addresses, int port, Duration timeout, SourceAddress source)
            throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        IOException error = new NoRouteToHostException("the host name has no address");
        for (int i = 0; i < addresses.size(); i++) {
            long share = (end - System.nanoTime()) / (addresses.size() - i);
            try {
                return to(new InetSocketAddress(addresses.get(i), port), (int) Math.max(1, share / 1_000_000), source);
            } catch (SocketException | SocketTimeoutException e) {
                // Any other error is more informative than "no route".
                error = hasNoRoute(error) ? e : error;
            }
        }
        throw error;
    }

    private static boolean hasNoRoute(IOException e) {
        return e instanceof NoRouteToHostException
                || e instanceof SourceAddress.Missing
                || String.valueOf(e.getMessage()).contains("unreachable");
    }

    /** Returns the printable part of the first bytes received, for error messages. */
    String greeting() {
        return new String(first, 0, kept, StandardCharsets.ISO_8859_1)
                .replaceAll("[^ -~\n]", "")
                .strip();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        boolean quick = supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK);
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int read = in.read(bytes, from, length);
                if (quick && read > 0) {
                    setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
                }
                int before = kept;
                int keep = Math.min(read, GREETING_BYTES - before);
                if (keep > 0) {
                    System.arraycopy(bytes, from, first, before, keep);
                    kept = before + keep;
                }
                return read;
            }
        };
    }

    /** Returns a factory that hands SSHJ an already connected socket. */
    static SocketFactory factory(Socket socket) {
        return new SocketFactory() {
            @Override
            public Socket createSocket() {
                return socket;
            }

            @Override
            public Socket createSocket(String host, int port) {
                return socket;
            }

            @Override
            public Socket createSocket(String host, int port, InetAddress local, int localPort) {
                return socket;
            }

            @Override
            public Socket createSocket(InetAddress host, int port) {
                return socket;
            }

            @Override
            public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
                return socket;
            }
        };
    }
}
