package dev.rappel.engine.download;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Downloads one file over HTTP. Aborts if the response never starts, stalls or is too large.
 * Follows redirects, except from HTTPS to HTTP.
 */
public final class HttpDownload {
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_RETRIES = 2;
    private static final Set<Integer> BUSY_STATUSES = Set.of(429, 503);
    private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final String DISABLED_TUNNEL_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

    static {
        // By default the JDK drops Basic credentials from a CONNECT request. It reads this property only once.
        if (System.getProperty(DISABLED_TUNNEL_SCHEMES) == null) {
            System.setProperty(DISABLED_TUNNEL_SCHEMES, "");
        }
    }

    /**
     * @param answer the timeout for the start of a response, including DNS lookup and connecting
     * @param stall the maximum time without data
     * @param total the deadline of the whole download, including redirects
     */
    public record Timeouts(Duration connect, Duration answer, Duration stall, Optional<Duration> total) {}

    /** Why a download failed. */
    public enum Reason implements Failure.Reason {
        UNREACHABLE,
        TIMEOUT,
        TLS,
        PROXY_AUTHENTICATION,
        PROXY_REFUSAL,
        UNAUTHORIZED,
        FORBIDDEN,
        OTHER
    }

    private final Timeouts timeouts;
    private final NetworkSettings network;

    public HttpDownload(Timeouts timeouts, NetworkSettings network) {
        this.timeouts = timeouts;
        this.network = network;
    }

    /** The outcome of a download. */
    public sealed interface Result {
        /** The download completed at the HTTP level. */
        record Done() implements Result {}

        /** The server reported that the file does not exist. */
        record NotThere() implements Result {}

        /** @param message names servers only by host and port */
        record Failed(Reason reason, String message) implements Result {}
    }

    /**
     * Downloads to a new file, whose content is valid only if the result is {@link Result.Done}.
     *
     * @param authorization the Authorization header, sent only to the original server
     * @param maxBytes the size limit in bytes
     * @param progress receives the amount received so far
     * @throws IOException if the file cannot be written
     * @throws Failure if the network's settings are invalid
     */
    public Result get(URI from, Optional<String> authorization, Path to, long maxBytes, Consumer<String> progress)
            throws Failure, IOException, InterruptedException {
        long start = System.nanoTime();
        URI uri = from;
        int retries = 0;
        for (int hop = 0; hop <= MAX_REDIRECTS + retries; hop++) {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).GET();
            if (isSameServer(uri, from)) {
                authorization.ifPresent(a -> request.header("Authorization", a));
            }
            Optional<HttpProxy> proxy = network.proxy(uri);
            proxy.flatMap(HttpProxy::authorization).ifPresent(a -> request.header("Proxy-Authorization", a));
            String host = shown(uri)
                    + proxy.map(via -> " (through the proxy " + via + ")").orElse("");
            HttpClient client = client(proxy, isHttps(uri) ? network.tls() : Optional.empty());
            HttpResponse<Void> response;
            try (OngoingDownload file = new OngoingDownload(to, maxBytes)) {
                response = await(client.sendAsync(request.build(), file::handler), file, host, start, progress);
            } catch (TransferException e) {
                return new Result.Failed(e.reason, e.description);
            } finally {
                client.shutdownNow();
            }
            Optional<Duration> pause = retries < MAX_RETRIES ? retryAfter(response, start) : Optional.empty();
            if (pause.isPresent()) {
                retries++;
                progress.accept(host + " is busy; trying again in " + seconds(pause.get()));
                Thread.sleep(pause.get());
                continue;
            }
            if (!REDIRECT_STATUSES.contains(response.statusCode())) {
                return result(response, host);
            }
            Optional<URI> next =
                    next(uri, response.headers().firstValue("Location").orElse(""));
            if (next.isEmpty()) {
                return new Result.Failed(Reason.OTHER, shown(uri) + " redirects to an invalid URL");
            }
            if (isHttps(uri) && !isHttps(next.get())) {
                return new Result.Failed(
                        Reason.OTHER,
                        "%s redirects from https to plain http (%s); not followed"
                                .formatted(shown(uri), shown(next.get())));
            }
            uri = next.get();
        }
        return new Result.Failed(Reason.OTHER, shown(from) + " redirects more than " + MAX_REDIRECTS + " times");
    }

    private HttpClient client(Optional<HttpProxy> proxy, Optional<SSLContext> tls) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeouts.connect())
                .followRedirects(HttpClient.Redirect.NEVER);
        proxy.ifPresent(
                via -> client.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(via.host(), via.port()))));
        tls.ifPresent(client::sslContext);
        return client.build();
    }

    /** Returns how long a busy server has asked to wait, if the deadline allows that. */
    private Optional<Duration> retryAfter(HttpResponse<Void> response, long start) {
        Duration left = timeouts.total()
                .map(total -> total.minusNanos(System.nanoTime() - start))
                .orElse(timeouts.answer());
        return response.headers()
                .firstValue("Retry-After")
                .filter(_ -> BUSY_STATUSES.contains(response.statusCode()))
                .map(after -> Duration.ofSeconds(after.matches("\\d{1,6}") ? Long.parseLong(after) : 1))
                .filter(pause -> pause.compareTo(left) < 0);
    }

    private static Result result(HttpResponse<Void> response, String host) {
        int status = response.statusCode();
        List<String> schemes = response.headers().allValues("Proxy-Authenticate").stream()
                .map(offer -> offer.split(" ", 2)[0])
                .toList();
        if (status == 407 && !schemes.isEmpty() && schemes.stream().noneMatch("Basic"::equalsIgnoreCase)) {
            return new Result.Failed(
                    Reason.OTHER,
                    "cannot reach %s: the proxy offers only %s, and Rappel only Basic authentication"
                            .formatted(host, String.join(" and ", schemes)));
        }
        return switch (status) {
            case 200 -> new Result.Done();
            case 404, 410 -> new Result.NotThere();
            case 401, 403 ->
                new Result.Failed(
                        status == 401 ? Reason.UNAUTHORIZED : Reason.FORBIDDEN,
                        host + " denied access (HTTP " + status + ")");
            case 407 ->
                new Result.Failed(
                        Reason.PROXY_AUTHENTICATION,
                        "cannot reach " + host + ": the proxy needs valid credentials (HTTP 407)");
            default -> new Result.Failed(Reason.OTHER, host + " returned HTTP " + status);
        };
    }

    /** A server or network failure. */
    private static final class TransferException extends Exception {
        private static final long serialVersionUID = 1L;
        private final Reason reason;
        private final String description;

        TransferException(Reason reason, String description) {
            super(description);
            this.reason = reason;
            this.description = description;
        }
    }

    private HttpResponse<Void> await(
            CompletableFuture<HttpResponse<Void>> answer,
            OngoingDownload file,
            String host,
            long start,
            Consumer<String> progress)
            throws TransferException, IOException, InterruptedException {
        try {
            while (true) {
                try {
                    return answer.get(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    checkTimeouts(file, host, Duration.ofNanos(System.nanoTime() - start));
                    if (file.hasBegun()) {
                        progress.accept(file.progress() + " from " + host);
                    }
                }
            }
        } catch (ExecutionException e) {
            throw classify(e, file, host);
        } finally {
            answer.cancel(true);
        }
    }

    private void checkTimeouts(OngoingDownload file, String host, Duration elapsed) throws TransferException {
        Optional<Duration> exceeded = timeouts.total().filter(total -> elapsed.compareTo(total) > 0);
        if (exceeded.isPresent()) {
            String received = file.hasBegun() ? " sent only " + file.progress() : " did not respond";
            throw new TransferException(Reason.TIMEOUT, host + received + " within " + seconds(exceeded.get()));
        }
        Duration idle = file.idleTime();
        if (!file.hasBegun() && idle.compareTo(timeouts.answer()) > 0) {
            throw new TransferException(Reason.TIMEOUT, host + " did not respond within " + seconds(timeouts.answer()));
        }
        if (file.hasBegun() && idle.compareTo(timeouts.stall()) > 0) {
            throw new TransferException(
                    Reason.TIMEOUT,
                    "%s sent nothing for %s after %s".formatted(host, seconds(timeouts.stall()), file.progress()));
        }
    }

    private TransferException classify(ExecutionException e, OngoingDownload file, String host) throws IOException {
        String last = "";
        boolean isRefused = false;
        for (Throwable t = e.getCause(); t != null; t = t.getCause()) {
            switch (t) {
                case OngoingDownload.TooLong _ -> {
                    return new TransferException(Reason.OTHER, host + " sent more data than the size limit allows");
                }
                case OngoingDownload.NotWritten disk -> throw disk.error;
                case HttpConnectTimeoutException _ -> {
                    return new TransferException(
                            Reason.TIMEOUT,
                            host + " did not accept a connection within " + seconds(timeouts.connect()));
                }
                case UnresolvedAddressException _ -> {
                    return new TransferException(Reason.UNREACHABLE, "cannot resolve " + host);
                }
                // Keep looking: a DNS failure appears as the cause of this exception.
                case ConnectException _ -> isRefused = true;
                // Once data has arrived, it only means that the connection broke.
                case SSLException tls
                when !file.hasBegun() -> {
                    return new TransferException(Reason.TLS, "TLS failed with " + host + ": " + tls.getMessage());
                }
                default -> last = String.valueOf(t.getMessage());
            }
        }
        // The JDK has no other sign of a proxy's answer to CONNECT.
        if (last.equals("Tunnel failed, got: 403")) {
            return new TransferException(Reason.PROXY_REFUSAL, "the proxy forbids " + host);
        }
        if (last.startsWith("Tunnel failed")) {
            return new TransferException(Reason.UNREACHABLE, "the proxy did not connect to " + host + ": " + last);
        }
        if (isRefused) {
            return new TransferException(Reason.UNREACHABLE, host + " refused the connection");
        }
        return file.hasBegun()
                ? new TransferException(Reason.OTHER, host + " closed the connection after " + file.progress())
                : new TransferException(Reason.UNREACHABLE, host + " did not respond: " + last);
    }

    private static String seconds(Duration limit) {
        return limit.toMillis() < 1000 ? limit.toMillis() + " ms" : limit.toSeconds() + " s";
    }

    /**
     * Returns only host and port, because the path may contain a signature and the user info a
     * password.
     */
    public static String shown(URI uri) {
        return uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
    }

    private static Optional<URI> next(URI from, String location) {
        try {
            URI to = from.resolve(location.strip().replace(" ", "%20"));
            String scheme = to.getScheme() == null ? "" : to.getScheme().toLowerCase(Locale.ROOT);
            return (scheme.equals("https") || scheme.equals("http")) && to.getHost() != null
                    ? Optional.of(to)
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean isSameServer(URI a, URI b) {
        return shown(a).equalsIgnoreCase(shown(b)) && a.getScheme().equalsIgnoreCase(b.getScheme());
    }

    private static boolean isHttps(URI uri) {
        return uri.getScheme().equalsIgnoreCase("https");
    }
}
