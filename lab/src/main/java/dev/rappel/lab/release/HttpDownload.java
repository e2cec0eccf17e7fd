package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Downloads one file over HTTP. Aborts if the response never starts, stalls or is too large.
 * Follows redirects, except from HTTPS to HTTP.
 */
final class HttpDownload implements AutoCloseable {
    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final HttpClient client;
    private final ReleaseTimeouts timeouts;

    HttpDownload(ReleaseTimeouts timeouts) {
        this.timeouts = timeouts;
        this.client = HttpClient.newBuilder()
                .connectTimeout(timeouts.connect())
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
    }

    sealed interface Result {
        /** The download completed at the HTTP level. */
        record Done() implements Result {}

        /** The server reported that the file does not exist. */
        record NotThere() implements Result {}

        record Failed(String reason) implements Result {}
    }

    /**
     * Downloads to a new file, whose content is valid only if the result is {@link Result.Done}.
     *
     * @param authorization the Authorization header, sent only to the original server
     * @param maxBytes the size limit in bytes
     */
    Result get(URI from, Optional<String> authorization, Path to, long maxBytes, ProgressListener.Step step)
            throws Failure, InterruptedException {
        URI uri = from;
        for (int hop = 0; hop <= MAX_REDIRECTS; hop++) {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).GET();
            if (isSameServer(uri, from)) {
                authorization.ifPresent(a -> request.header("Authorization", a));
            }
            HttpResponse<Void> response;
            try {
                response = send(request.build(), to, maxBytes, step);
            } catch (TransferException e) {
                return new Result.Failed(e.reason);
            }
            if (!REDIRECT_STATUSES.contains(response.statusCode())) {
                return result(response.statusCode(), shown(uri));
            }
            Optional<URI> next =
                    next(uri, response.headers().firstValue("Location").orElse(""));
            if (next.isEmpty()) {
                return new Result.Failed(shown(uri) + " redirects to an invalid URL");
            }
            if (!mayFollow(uri, next.get())) {
                return new Result.Failed("%s redirects from https to plain http (%s); not followed"
                        .formatted(shown(uri), shown(next.get())));
            }
            uri = next.get();
        }
        return new Result.Failed(shown(from) + " redirects more than " + MAX_REDIRECTS + " times");
    }

    private HttpResponse<Void> send(HttpRequest request, Path to, long maxBytes, ProgressListener.Step step)
            throws TransferException, Failure, InterruptedException {
        try (OngoingDownload file = new OngoingDownload(to, maxBytes)) {
            CompletableFuture<HttpResponse<Void>> answer = client.sendAsync(request, file::handler);
            try {
                return awaitResponse(answer, file, shown(request.uri()), step);
            } finally {
                answer.cancel(true);
            }
        } catch (IOException e) {
            throw DiskErrorExplainer.of("downloading " + to.getFileName(), to, e);
        }
    }

    private static Result result(int status, String host) {
        return switch (status) {
            case 200 -> new Result.Done();
            case 404, 410 -> new Result.NotThere();
            case 401, 403 -> new Result.Failed(host + " denied access (HTTP " + status + ")");
            default -> new Result.Failed(host + " returned HTTP " + status);
        };
    }

    /** A server or network failure. */
    private static final class TransferException extends Exception {
        private static final long serialVersionUID = 1L;
        private final String reason;

        TransferException(String reason) {
            super(reason);
            this.reason = reason;
        }
    }

    private HttpResponse<Void> awaitResponse(
            CompletableFuture<HttpResponse<Void>> answer, OngoingDownload file, String host, ProgressListener.Step step)
            throws TransferException, Failure, InterruptedException {
        while (true) {
            try {
                return answer.get(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                Duration idle = file.idleTime();
                if (!file.hasBegun() && idle.compareTo(timeouts.answer()) > 0) {
                    throw new TransferException(host + " did not respond within " + seconds(timeouts.answer()));
                }
                if (file.hasBegun() && idle.compareTo(timeouts.stall()) > 0) {
                    throw new TransferException("%s sent nothing for %s after %s"
                            .formatted(host, seconds(timeouts.stall()), file.progress()));
                }
                if (file.hasBegun()) {
                    step.now(file.progress() + " from " + host);
                }
            } catch (ExecutionException e) {
                throw classify(e, file, host);
            }
        }
    }

    private TransferException classify(ExecutionException e, OngoingDownload file, String host) throws Failure {
        String last = "";
        boolean isRefused = false;
        for (Throwable t = e.getCause(); t != null; t = t.getCause()) {
            switch (t) {
                case OngoingDownload.TooLong tooLong -> {
                    return new TransferException(host + " sent more data than the size limit allows");
                }
                case OngoingDownload.NotWritten disk ->
                    throw DiskErrorExplainer.uninterrupted("downloading", file.path(), disk.error);
                case HttpConnectTimeoutException late -> {
                    return new TransferException(
                            host + " did not accept a connection within " + seconds(timeouts.connect()));
                }
                case UnresolvedAddressException unknown -> {
                    return new TransferException("cannot resolve " + host);
                }
                // Keep looking: a DNS failure appears as the cause of this exception.
                case ConnectException refused -> isRefused = true;
                case SSLException tls -> {
                    return new TransferException("TLS failed with " + host + ": " + tls.getMessage());
                }
                default -> last = String.valueOf(t.getMessage());
            }
        }
        if (isRefused) {
            return new TransferException(host + " refused the connection");
        }
        return new TransferException(
                file.hasBegun()
                        ? host + " closed the connection after " + file.progress()
                        : host + " did not respond: " + last);
    }

    private static String seconds(Duration limit) {
        return limit.toMillis() < 1000 ? limit.toMillis() + " ms" : limit.toSeconds() + " s";
    }

    /**
     * Returns only host and port, because the path may contain a signature and the user info a
     * password.
     */
    static String shown(URI uri) {
        return uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
    }

    private static Optional<URI> next(URI from, String location) {
        try {
            URI to = from.resolve(location);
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

    /** Whether a redirect may be followed. HTTPS to HTTP is allowed only for loopback targets. */
    static boolean mayFollow(URI from, URI to) {
        return !from.getScheme().equalsIgnoreCase("https")
                || to.getScheme().equalsIgnoreCase("https")
                || isLoopback(to);
    }

    private static boolean isLoopback(URI uri) {
        String host = uri.getHost();
        return host.equals("localhost") || host.matches("127(\\.\\d{1,3}){3}") || host.equals("[::1]");
    }

    /** Aborts any requests in flight. */
    @Override
    public void close() {
        client.shutdownNow();
    }
}
