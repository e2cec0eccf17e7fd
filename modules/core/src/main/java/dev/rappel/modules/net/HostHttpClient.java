package dev.rappel.modules.net;

import dev.rappel.engine.host.ChannelTimeout;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.tls.TlsSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends HTTP requests from a host, each over a new tunneled connection. It does not follow redirects.
 *
 * @param tls used only for https URLs
 */
public record HostHttpClient(HostAccess host, Tls tls) {
    private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

    /** Creates the TLS settings lazily. */
    @FunctionalInterface
    public interface Tls {
        TlsSettings settings() throws Failure;
    }

    /** An HTTP request without its target. */
    public record Request(String method, Map<String, String> headers, String body) {
        public static final Request GET = new Request("GET", Map.of(), "");
    }

    /**
     * Sends the request and waits for the complete response.
     *
     * @throws IOException with a user-facing message if there is no complete response in time
     * @throws Failure with a {@code PortReason} if the host cannot connect to the server, or of kind UNREACHABLE if the
     *     SSH connection is lost
     */
    public HttpReply send(RequestTarget target, Request request, Duration timeout)
            throws Failure, IOException, InterruptedException {
        return send(target, request, timeout, Optional.empty());
    }

    /** @param download receives the body, whatever its size */
    public HttpReply send(RequestTarget target, Request request, Duration timeout, Optional<OutputStream> download)
            throws Failure, IOException, InterruptedException {
        Countdown time = Countdown.realTime(timeout);
        TlsSettings settings = target.tls() ? tls.settings() : null;
        ByteChannel raw = host.connect(target.host(), target.port(), timeout);
        return ChannelTimeout.call(raw, time.remaining(), () -> {
            ByteChannel channel = settings == null ? raw : settings.over(raw, target.host(), target.port());
            return HttpExchange.send(channel, message(target, request), download);
        });
    }

    private static FullHttpRequest message(RequestTarget target, Request request) {
        ByteBuf body = Unpooled.copiedBuffer(request.body(), StandardCharsets.UTF_8);
        FullHttpRequest message = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), target.path(), body);
        message.headers()
                .set(HttpHeaderNames.HOST, target.authority())
                .set(HttpHeaderNames.USER_AGENT, "rappel")
                .set(HttpHeaderNames.ACCEPT, "*/*")
                .set(HttpHeaderNames.CONNECTION, "close");
        if (body.isReadable() || METHODS_WITH_BODY.contains(request.method())) {
            message.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        }
        request.headers().forEach(message.headers()::set);
        return message;
    }
}
