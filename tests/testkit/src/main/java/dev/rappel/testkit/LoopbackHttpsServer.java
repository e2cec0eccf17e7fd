package dev.rappel.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** An HTTPS server on 127.0.0.1 that records its requests. Unknown paths get a 404. */
public final class LoopbackHttpsServer implements AutoCloseable {
    /** @param authorization the Authorization header; empty text if there is none */
    public record Request(String target, String authorization, boolean hasProxyCredentials) {}

    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, HttpHandler> pages = new ConcurrentHashMap<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();

    /** Starts the server with a certificate and its key, both in PEM. */
    public LoopbackHttpsServer(String certificate, String key) throws IOException, GeneralSecurityException, Failure {
        SSLContext tls = new TestCa.Identity(certificate, key).serverContext();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.add(new Request(
                exchange.getRequestURI().toString(),
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""),
                exchange.getRequestHeaders().containsKey("Proxy-Authorization")));
        pages.getOrDefault(exchange.getRequestURI().getPath(), missing -> missing.sendResponseHeaders(404, -1))
                .handle(exchange);
        exchange.close();
    }

    /** Returns {@code 127.0.0.1:PORT}. */
    public String authority() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public String url(String path) {
        return "https://" + authority() + path;
    }

    public void on(String path, HttpHandler handler) {
        pages.put(path, handler);
    }

    public void serve(String path, byte[] content) {
        on(path, exchange -> {
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().write(content);
        });
    }

    /** Announces the whole content, sends half of it, and closes the connection. */
    public void cutOff(String path, byte[] content) {
        on(path, exchange -> {
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().write(content, 0, content.length / 2);
            exchange.getResponseBody().flush();
            throw new IOException("cut off");
        });
    }

    public void redirect(String path, String location) {
        on(path, exchange -> {
            exchange.getResponseHeaders().add("Location", location);
            exchange.sendResponseHeaders(302, -1);
        });
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Stops the server, and interrupts its handlers. */
    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
