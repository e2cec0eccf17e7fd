package dev.rappel.engine.ssh;

import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** Opens TCP connections from the control machine. */
final class LocalSocket {
    private LocalSocket() {}

    /** Tries each address of the name in turn, as sshd does. */
    static SocketChannel open(String host, String address, int port, Duration deadline)
            throws Failure, InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        IOException last = new UnknownHostException(address);
        try {
            for (InetAddress candidate : InetAddress.getAllByName(address)) {
                try {
                    return connect(new InetSocketAddress(candidate, port), end);
                } catch (IOException e) {
                    last = e;
                }
            }
        } catch (UnknownHostException e) {
            last = e;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Failure failure =
                Failure.of(Failure.Kind.FAILED, "cannot connect from %s to %s port %d".formatted(host, address, port));
        String error = String.valueOf(last.getMessage());
        throw last instanceof SocketTimeoutException
                ? failure.reason(PortReason.TIMEOUT).why("no response within " + deadline.toMillis() + " ms")
                : failure.reason(TunnelChannel.reasonOf(error, last instanceof UnknownHostException))
                        .why(error);
    }

    private static SocketChannel connect(InetSocketAddress address, long end) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.socket().connect(address, Math.clamp((end - System.nanoTime()) / 1_000_000, 1, Integer.MAX_VALUE));
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
