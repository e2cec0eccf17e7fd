package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.tls.TlsSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Requests {@code /readyz} of one API server.
 *
 * @param name the server's host name, or its address if it is not in the play
 * @param via the host that sends the request
 * @param local the API server of {@code via}, which provides the port and a client certificate
 */
record ReadinessProbe(String name, HostAccess via, ApiServerHost local, String address, ProbeTls tls) {
    /** Longer than the 2 s after which the server gives up its own check of etcd. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Set<Integer> REJECTED = Set.of(401, 403);

    ReadinessProbe(String name, HostAccess via, ApiServerHost local, String address) {
        this(name, via, local, address, new ProbeTls(via, local.flags()));
    }

    /** Returns the probe of a host's own API server. */
    static ReadinessProbe of(HostAccess host, ApiServerHost server) {
        return new ReadinessProbe(host.name(), host, server, server.localAddress());
    }

    /** Sends the request anonymously, and again with the API server's own client certificate if that is rejected. */
    Readiness check() throws InterruptedException {
        Readiness anonymous = check(tls::anonymous);
        return anonymous.state() == Readiness.State.UNKNOWN
                ? checkWithCertificate().orElse(anonymous)
                : anonymous;
    }

    /**
     * Polls until the result is acceptable.
     *
     * @throws Failure of kind FAILED on timeout
     */
    void await(Duration timeout, Predicate<Readiness> acceptable) throws Failure, InterruptedException {
        Countdown time = new Countdown(via, timeout);
        for (Readiness now = check(); !acceptable.test(now); now = check()) {
            if (time.isOver()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "the API server on " + name + " is not ready after " + DurationText.print(timeout))
                        .why(now.detail())
                        .help("check its log; if it is just slow to start, raise kubernetes_ready_timeout");
            }
            via.reportProgress("waiting for the API server " + time + ": " + now.detail());
            via.pause(POLL_INTERVAL);
        }
    }

    private Optional<Readiness> checkWithCertificate() throws InterruptedException {
        Optional<TlsSettings> settings = tls.withCertificate();
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        Readiness readiness = check(settings::get);
        if (readiness.state() == Readiness.State.UNKNOWN) {
            tls.discardCertificate();
        }
        return Optional.of(readiness);
    }

    private Readiness check(HostHttpClient.Tls settings) throws InterruptedException {
        RequestTarget target = RequestTarget.of(true, address, local.port(), "/readyz");
        try {
            var reply = new HostHttpClient(via, settings).send(target, HostHttpClient.Request.GET, TIMEOUT);
            if (reply.status() == 200) {
                return Readiness.READY;
            }
            if (REJECTED.contains(reply.status())) {
                return new Readiness(Readiness.State.UNKNOWN, "/readyz returned " + reply.status());
            }
            return new Readiness(
                    Readiness.State.UNREADY, failedChecks(reply.text()).orElse("/readyz returned " + reply.status()));
        } catch (IOException e) {
            return new Readiness(Readiness.State.UNREADY, String.valueOf(e.getMessage()));
        } catch (Failure failure) {
            return new Readiness(
                    failure.is(PortReason.FORWARDING_FORBIDDEN) || failure.is(PortReason.NO_SESSION)
                            ? Readiness.State.UNKNOWN
                            : Readiness.State.UNREADY,
                    failure.is(PortReason.CONNECTION_REFUSED) ? "connection refused" : failure.getMessage());
        }
    }

    /** Lists the first failed checks of a response, whose lines read {@code [-]etcd failed: reason withheld}. */
    private static Optional<String> failedChecks(String body) {
        List<String> failed = body.lines()
                .filter(line -> line.startsWith("[-]"))
                .map(line -> line.substring("[-]".length()).split(" ", 2)[0])
                .limit(3)
                .toList();
        return failed.isEmpty() ? Optional.empty() : Optional.of("failed checks: " + String.join(", ", failed));
    }
}
