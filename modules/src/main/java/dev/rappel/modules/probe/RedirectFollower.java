package dev.rappel.modules.probe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.net.HttpExchange;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.tls.TlsSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Asks over HTTP/1.1, from a host, through its own connection: one request, one connection.
 *
 * @param tls asked only where the address is one of https
 * @param timeout for everything together, redirections too
 */
record RedirectFollower(HostAccess host, Tls tls, Duration timeout) {
    private static final int REDIRECTIONS = 5;
    private static final Set<String> ANYBODYS = Set.of("accept", "accept-language", "user-agent");
    private static final Set<Integer> ELSEWHERE = Set.of(301, 302, 303, 307, 308);

    /** Makes what TLS needs, when it is needed. */
    @FunctionalInterface
    interface Tls {
        TlsSettings client() throws Failure;
    }

    /**
     * A request.
     *
     * @param enough the statuses that are not followed elsewhere
     */
    record Request(String method, Map<String, String> headers, String body, Set<Integer> enough) {}

    /** An answer, and where it is from in the end. */
    record Answered(RequestTarget target, HttpReply answer) {}

    /**
     * Asks, and follows an answer that sends a question elsewhere.
     *
     * @throws IOException when there is no whole answer in time, with a message for people
     * @throws Failure when the host cannot ask, or nothing answers there
     */
    Answered ask(RequestTarget first, Request request)
            throws Failure, IOException, InterruptedException {
        Countdown time = new Countdown(timeout);
        RequestTarget target = first;
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        boolean follows = request.method().equals("GET") || request.method().equals("HEAD");
        for (int i = 0; ; i++) {
            HttpReply answer = once(target, request, headers, time);
            String location = answer.header("location").orElse("");
            if (!follows
                    || !ELSEWHERE.contains(answer.status())
                    || request.enough().contains(answer.status())
                    || location.isEmpty()) {
                return new Answered(target, answer);
            }
            if (i == REDIRECTIONS) {
                throw new IOException("it was sent elsewhere more than " + REDIRECTIONS + " times");
            }
            RequestTarget next;
            try {
                next = target.to(location);
            } catch (IllegalArgumentException e) {
                throw new IOException("it was sent to what is not an address of HTTP", e);
            }
            if (target.tls() && !next.tls()) {
                throw new IOException("it was sent from https to http, which nobody can trust");
            }
            if (!target.sameServer(next)) {
                // Any header may hold credentials, which another server must not see.
                headers.keySet().removeIf(h -> !ANYBODYS.contains(h.toLowerCase(Locale.ROOT)));
            }
            target = next;
        }
    }

    private HttpReply once(
            RequestTarget target, Request request, Map<String, String> headers, Countdown time)
            throws Failure, IOException, InterruptedException {
        TlsSettings client = target.tls() ? tls.client() : null;
        ByteChannel raw = host.connect(target.host(), target.port(), left(time));
        return ChannelTimeout.talk(
                raw,
                left(time),
                () -> {
                    ByteChannel channel =
                            client == null ? raw : client.over(raw, target.host(), target.port());
                    return HttpExchange.send(channel, message(target, request, headers));
                });
    }

    private Duration left(Countdown time) throws SocketTimeoutException {
        Duration left = time.remaining();
        if (!left.isPositive()) {
            throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + "s");
        }
        return left;
    }

    private static FullHttpRequest message(
            RequestTarget target, Request request, Map<String, String> headers) {
        ByteBuf body = Unpooled.copiedBuffer(request.body(), StandardCharsets.UTF_8);
        FullHttpRequest message =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1,
                        HttpMethod.valueOf(request.method()),
                        target.path(),
                        body);
        message.headers()
                .set(HttpHeaderNames.HOST, target.authority())
                .set(HttpHeaderNames.USER_AGENT, "rappel")
                .set(HttpHeaderNames.ACCEPT, "*/*")
                .set(HttpHeaderNames.CONNECTION, "close");
        if (body.isReadable() || Set.of("POST", "PUT", "PATCH").contains(request.method())) {
            message.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        }
        headers.forEach(message.headers()::set);
        return message;
    }
}
