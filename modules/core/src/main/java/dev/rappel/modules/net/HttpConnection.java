package dev.rappel.modules.net;

import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.TlsChannel;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * A keep-alive HTTP/1.1 connection that sends requests one at a time and reconnects when necessary.
 * Thread-safe.
 */
public final class HttpConnection implements AutoCloseable {

    private final NettyBridge bridge;
    private final Server server;
    private final Failures failures;
    private final Runnable onClose;
    private final ReentrantLock lock = new ReentrantLock();
    private Optional<Link> open = Optional.empty();

    /**
     * The server to connect to.
     *
     * @param name the name that its certificate must match
     */
    public record Server(String authority, String name, int port, Tls tls) {}

    /** Creates the TLS context lazily; empty for plain HTTP. */
    @FunctionalInterface
    public interface Tls {
        Optional<SslContext> context() throws Failure;
    }

    /**
     * Builds a failure from the requested path, the reason, and the last connection error, if any.
     */
    @FunctionalInterface
    public interface Failures {
        Failure of(String path, String why, Optional<Failure> error);
    }

    /**
     * Creates a connection that is opened lazily, on the first request.
     *
     * @param onClose runs when the connection is closed
     */
    public HttpConnection(NettyBridge bridge, Server server, Failures failures, Runnable onClose) {
        this.bridge = bridge;
        this.server = server;
        this.failures = failures;
        this.onClose = onClose;
    }

    /** Returns the response body. Fails unless the status is 200. */
    public String get(String path, Duration timeout) throws Failure, InterruptedException {
        HttpReply response = request(path, timeout);
        if (response.status() != 200) {
            throw failure(path, "status " + response.status());
        }
        return response.text();
    }

    /** Returns the response status. */
    public int status(String path, Duration timeout) throws Failure, InterruptedException {
        return request(path, timeout).status();
    }

    private HttpReply request(String path, Duration timeout) throws Failure, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (open.isPresent()) {
                try {
                    return open.get().get(path, timeout);
                } catch (ExecutionException | TimeoutException stale) {
                    disconnect(); // probably closed while idle
                }
            }
            open = Optional.of(new Link(server.tls().context()));
            return open.get().get(path, timeout);
        } catch (ExecutionException | TimeoutException e) {
            disconnect();
            throw failure(
                    path,
                    e instanceof TimeoutException
                            ? "request timed out"
                            : String.valueOf(
                                    Optional.ofNullable(e.getCause()).orElse(e).getMessage()));
        } catch (InterruptedException e) {
            disconnect(); // the response is still pending
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private Failure failure(String path, String why) {
        return failures.of(path, why, bridge.lastConnectError());
    }

    private void disconnect() {
        open.ifPresent(Link::close);
        open = Optional.empty();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            disconnect();
        } finally {
            lock.unlock();
        }
        onClose.run();
    }

    /** A single underlying connection, opened lazily on the first request. */
    private final class Link {
        private final Optional<SslContext> tls;
        private final CompletableFuture<ByteChannel> raw = new CompletableFuture<>();
        private final Runnable closer = this::close;
        private Optional<ByteChannel> channel = Optional.empty();

        Link(Optional<SslContext> tls) {
            this.tls = tls;
            bridge.connections.add(closer);
        }

        HttpReply get(String path, Duration timeout) throws ExecutionException, TimeoutException, InterruptedException {
            var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
            request.headers().set(HttpHeaderNames.HOST, server.authority());
            var task = new FutureTask<>(() -> HttpExchange.send(connect(), request));
            PooledTask.start("http", task);
            return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }

        private ByteChannel connect() throws Failure, IOException, InterruptedException {
            if (channel.isEmpty()) {
                ByteChannel opened = bridge.open();
                raw.complete(opened);
                channel = Optional.of(tls.isPresent() ? TlsChannel.over(opened, engine()) : opened);
            }
            return channel.get();
        }

        private SSLEngine engine() {
            SSLEngine engine = tls.orElseThrow().newEngine(ByteBufAllocator.DEFAULT, server.name(), server.port());
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        }

        /**
         * Closes the connection without blocking. If a connection attempt is in progress, the connection is closed as
         * soon as the attempt completes.
         */
        void close() {
            bridge.connections.remove(closer);
            var _ = raw.thenAcceptAsync(NettyBridge::end, closing -> PooledTask.start("http close", closing));
        }
    }
}
