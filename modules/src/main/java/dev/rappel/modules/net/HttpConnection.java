package dev.rappel.modules.net;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.tls.TlsChannel;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.util.concurrent.FutureTask;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Asks a server over HTTP/1.1: one request after the other over one connection, which is made anew
 * when it has ended. Safe for many threads.
 */
public final class HttpConnection implements AutoCloseable {

    private final NettyBridge bridge;
    private final Server server;
    private final Failures failures;
    private final Runnable end;
    private final ReentrantLock lock = new ReentrantLock();
    private Optional<Link> open = Optional.empty();

    /**
     * The other side.
     *
     * @param name that its certificate must be for
     */
    public record Server(String authority, String name, int port, Tls tls) {}

    /** Makes what TLS needs, when it is needed; empty for a server without TLS. */
    @FunctionalInterface
    public interface Tls {
        Optional<SslContext> context() throws Failure;
    }

    /** Words a failure: what was asked for, why, and the trouble that the connection had before. */
    @FunctionalInterface
    public interface Failures {
        Failure of(String path, String why, Optional<Failure> trouble);
    }

    /**
     * @param end done when it is closed
     */
    public HttpConnection(NettyBridge bridge, Server server, Failures failures, Runnable end) {
        this.bridge = bridge;
        this.server = server;
        this.failures = failures;
        this.end = end;
    }

    /** The body of the answer; a status other than 200 is a failure. */
    public String get(String path, Duration wait) throws Failure, InterruptedException {
        HttpReply response = request(path, wait);
        if (response.status() != 200) {
            throw failure(path, "status " + response.status());
        }
        return response.text();
    }

    /** The status of the answer. */
    public int status(String path, Duration wait) throws Failure, InterruptedException {
        return request(path, wait).status();
    }

    private HttpReply request(String path, Duration wait) throws Failure, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (open.isPresent()) {
                try {
                    return open.get().get(path, wait);
                } catch (ExecutionException | TimeoutException stale) {
                    hangUp(); // probably closed while idle
                }
            }
            open = Optional.of(new Link(server.tls().context()));
            return open.get().get(path, wait);
        } catch (ExecutionException | TimeoutException e) {
            hangUp();
            throw failure(
                    path,
                    e instanceof TimeoutException
                            ? "no answer in time"
                            : String.valueOf(
                                    Optional.ofNullable(e.getCause()).orElse(e).getMessage()));
        } catch (InterruptedException e) {
            hangUp(); // the response is still pending
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private Failure failure(String path, String why) {
        return failures.of(path, why, bridge.trouble());
    }

    private void hangUp() {
        open.ifPresent(Link::close);
        open = Optional.empty();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            hangUp();
        } finally {
            lock.unlock();
        }
        end.run();
    }

    /** One connection, opened by its first request. */
    private final class Link {
        private final Optional<SslContext> tls;
        private final CompletableFuture<ByteChannel> raw = new CompletableFuture<>();
        private final Runnable closer = this::close;
        private Optional<ByteChannel> channel = Optional.empty();

        Link(Optional<SslContext> tls) {
            this.tls = tls;
            bridge.connections.add(closer);
        }

        HttpReply get(String path, Duration wait)
                throws ExecutionException, TimeoutException, InterruptedException {
            var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
            request.headers().set(HttpHeaderNames.HOST, server.authority());
            var task = new FutureTask<>(() -> HttpExchange.send(connect(), request));
            Thread.ofVirtual().name("http").start(task);
            return task.get(wait.toNanos(), TimeUnit.NANOSECONDS);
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
            SSLEngine engine =
                    tls.orElseThrow()
                            .newEngine(ByteBufAllocator.DEFAULT, server.name(), server.port());
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        }

        /** Never blocks. A connection that is still being opened is closed once it is open. */
        void close() {
            bridge.connections.remove(closer);
            var _ = raw.thenAcceptAsync(NettyBridge::end, Thread::startVirtualThread);
        }
    }
}
