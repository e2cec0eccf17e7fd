package dev.rappel.modules.probe;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.net.RequestTarget;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Sends an HTTP request from a host and follows redirects, using a new connection for each request.
 *
 * @param timeout the total time limit, including redirects
 */
public record RedirectFollower(HostHttpClient client, Duration timeout) {
    private static final int MAX_REDIRECTS = 5;
    private static final Set<String> SAFE_HEADERS = Set.of("accept", "accept-language", "user-agent");

    /**
     * An HTTP request.
     *
     * @param acceptedStatuses the statuses that count as final, even if they are redirects
     */
    public record Request(String method, Map<String, String> headers, String body, Set<Integer> acceptedStatuses) {}

    /** A response and the URL it came from after redirects. */
    record Answered(RequestTarget target, HttpReply answer) {}

    /**
     * Sends the request, following redirects for GET and HEAD.
     *
     * @throws IOException with a user-facing message if there is no complete response in time
     * @throws Failure if the host cannot connect to the server
     */
    Answered send(RequestTarget first, Request request) throws Failure, IOException, InterruptedException {
        Countdown time = Countdown.realTime(timeout);
        RequestTarget target = first;
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        boolean follows = request.method().equals("GET") || request.method().equals("HEAD");
        for (int i = 0; ; i++) {
            HttpReply answer = client.send(
                    target, new HostHttpClient.Request(request.method(), headers, request.body()), left(time));
            String location = answer.header("location").orElse("");
            if (!follows
                    || !HttpCall.REDIRECT_STATUSES.contains(answer.status())
                    || request.acceptedStatuses().contains(answer.status())
                    || location.isEmpty()) {
                return new Answered(target, answer);
            }
            if (i == MAX_REDIRECTS) {
                throw new IOException("too many redirects (limit " + MAX_REDIRECTS + ")");
            }
            RequestTarget next = resolve(target, location);
            if (target.tls() && !next.tls()) {
                throw new IOException("refusing an insecure redirect from https to http");
            }
            if (!target.sameServer(next)) {
                // Any header may contain credentials, which must not reach another server.
                headers.keySet().removeIf(h -> !SAFE_HEADERS.contains(h.toLowerCase(Locale.ROOT)));
            }
            target = next;
        }
    }

    public static RequestTarget resolve(RequestTarget target, String location) throws IOException {
        try {
            return target.to(location);
        } catch (IllegalArgumentException e) {
            throw new IOException("redirected to an invalid HTTP URL", e);
        }
    }

    private Duration left(Countdown time) throws SocketTimeoutException {
        Duration left = time.remaining();
        if (!left.isPositive()) {
            throw new SocketTimeoutException("no response within " + timeout.toSeconds() + "s");
        }
        return left;
    }
}
