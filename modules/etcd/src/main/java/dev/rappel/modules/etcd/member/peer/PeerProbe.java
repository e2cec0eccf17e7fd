package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.host.ChannelTimeout;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.tls.TlsSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Opens a new connection to a peer URL and requests {@code /version}, as etcd's members do. */
final class PeerProbe {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_SESSION_ATTEMPTS = 3;

    /**
     * The result for a connection that is closed after the handshake. etcd checks the client's address and the CRL at
     * that point, and sends no TLS alert (client/pkg/transport/listener_tls.go).
     */
    private static final PeerHandshake.Refusal CLOSED = new PeerHandshake.Refusal(
            PeerHandshake.Refused.THIS_ONE,
            "connection closed after the TLS handshake: the certificate's SANs do not include the host's source address, the certificate is revoked, or peer-crl-file cannot be parsed",
            PeerHandshake.Cause.CLOSED);

    sealed interface Result {}

    record Accepted() implements Result {}

    record Refused(PeerHandshake.Refusal refusal) implements Result {}

    record NoAnswer(String why) implements Result {}

    /** The host forbids SSH port forwarding, so the result is unknown. */
    record Forbidden() implements Result {}

    private PeerProbe() {}

    /**
     * Probes a URL from a host.
     *
     * @param settings asked once the port has answered, so that they can be read meanwhile
     * @throws Failure if the SSH connection is lost, or has no session for the probe
     */
    static Result run(HostAccess from, Endpoint.Url url, Parallel.Piece<TlsSettings> settings)
            throws Failure, InterruptedException {
        ByteChannel raw;
        try {
            raw = connect(from, url);
        } catch (Failure failure) {
            throwIfNotProbed(failure);
            if (failure.is(PortReason.FORWARDING_FORBIDDEN)) {
                return new Forbidden();
            }
            return new NoAnswer(failure.is(PortReason.CONNECTION_REFUSED) ? "connection refused" : failure.why());
        }
        try {
            TlsSettings tls = settings.run();
            return ChannelTimeout.call(
                    raw,
                    TIMEOUT,
                    () -> url.tls() ? overTls(raw, url, tls) : request(raw, url, new NoAnswer("connection closed")));
        } catch (IOException timedOut) {
            // Every other I/O error is returned as a result.
            return new NoAnswer("no answer within " + DurationText.print(TIMEOUT));
        } finally {
            ChannelTimeout.closeQuietly(raw);
        }
    }

    /** Connects to a URL, and retries while sshd has no session for the relay. */
    static ByteChannel connect(HostAccess from, Endpoint.Url url) throws Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return from.connect(url.host(), url.port(), TIMEOUT);
            } catch (Failure failure) {
                if (!failure.is(PortReason.NO_SESSION)) {
                    throw failure;
                }
                if (attempt == MAX_SESSION_ATTEMPTS) {
                    throw Failure.of(failure.kind(), "cannot check the peer connections of " + from.name())
                            .reason(PortReason.NO_SESSION)
                            .why("its sshd forbids forwarding, and granted no session for a relay in %d attempts"
                                    .formatted(attempt))
                            .help(
                                    "run again; if it recurs, raise MaxSessions or set `AllowTcpForwarding local` in that host's sshd_config");
                }
            }
        }
    }

    /** Rethrows a failure of SSH, which is no evidence about the peer. */
    static void throwIfNotProbed(Failure failure) throws Failure {
        Failures.throwIfUnreachable(failure);
        if (failure.is(PortReason.NO_SESSION)) {
            throw failure;
        }
    }

    /** Returns the body of the response to a GET request; empty unless the status is 200. */
    static Optional<String> get(HostAccess from, Endpoint.Url url, TlsSettings tls, String path)
            throws Failure, InterruptedException {
        try {
            HttpReply reply =
                    new HostHttpClient(from, () -> tls).send(target(url, path), HostHttpClient.Request.GET, TIMEOUT);
            return reply.status() == 200 ? Optional.of(reply.text()) : Optional.empty();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static RequestTarget target(Endpoint.Url url, String path) {
        return RequestTarget.of(url.tls(), url.host(), url.port(), path);
    }

    private static Result overTls(ByteChannel raw, Endpoint.Url url, TlsSettings tls) {
        ByteChannel channel;
        try {
            channel = tls.over(raw, url.host(), url.port());
        } catch (SSLException e) {
            return classify(e);
        } catch (IOException e) {
            return new NoAnswer("connection closed during the TLS handshake");
        }
        Result result = request(channel, url, new Refused(CLOSED));
        ChannelTimeout.closeQuietly(channel);
        return result;
    }

    /**
     * Sends the request and reads the response. With TLS 1.3, an alert about the client's certificate arrives in
     * place of the response, and must be read even if the write fails, which {@link HostHttpClient} does not do.
     */
    private static Result request(ByteChannel channel, Endpoint.Url url, Result ifClosed) {
        RequestTarget target = target(url, "/version");
        String request =
                "GET " + target.path() + " HTTP/1.1\r\nHost: " + target.authority() + "\r\nConnection: close\r\n\r\n";
        try {
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (IOException closed) {
            // An alert may still be waiting to be read.
        }
        ByteBuffer response = ByteBuffer.allocate("HTTP/1.1 200".length());
        try {
            while (response.hasRemaining()) {
                if (channel.read(response) < 0) {
                    return ifClosed;
                }
            }
        } catch (SSLException e) {
            return classify(e);
        } catch (IOException e) {
            return ifClosed;
        }
        return new String(response.array(), StandardCharsets.ISO_8859_1).matches("HTTP/1\\.. 200")
                ? new Accepted()
                : new NoAnswer("the response is not from an etcd peer");
    }

    private static Result classify(SSLException error) {
        return PeerHandshake.refusalIn(error)
                .<Result>map(Refused::new)
                .orElseGet(() -> new NoAnswer("TLS handshake failed: " + error.getMessage()));
    }
}
