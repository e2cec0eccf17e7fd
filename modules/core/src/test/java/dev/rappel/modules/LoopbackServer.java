package dev.rappel.modules;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server for tests that records its requests. */
public final class LoopbackServer implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private record Reply(int status, String body, Map<String, String> headers) {}

    public LoopbackServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Sets a path's reply. Paths under /private need the user {@code a:b}; those under /cached are never modified. */
    public String serve(String path, int status, String body, Map<String, String> headers) {
        replies.put(path, new Reply(status, body, headers));
        return "http://127.0.0.1:" + port() + path;
    }

    public String serve(String path, String body) {
        return serve(path, 200, body, Map.of());
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns each request's method, target and body. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
        Reply reply = replies.getOrDefault(path, new Reply(404, "", Map.of()));
        if (path.startsWith("/private")
                && !"Basic YTpi".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            reply = new Reply(401, "", Map.of("WWW-Authenticate", "Basic realm=\"test\""));
        } else if (path.startsWith("/cached") && exchange.getRequestHeaders().containsKey("If-Modified-Since")) {
            reply = new Reply(304, "", Map.of());
        }
        byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
        reply.headers().forEach(exchange.getResponseHeaders()::add);
        exchange.sendResponseHeaders(reply.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
