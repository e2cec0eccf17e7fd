package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.host.ChannelTimeout;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.tls.TlsSettings;
import java.util.List;
import java.util.Optional;

/**
 * Probes the connections of a member that has yet to start, which {@link PeerConnections} verifies once it runs. A
 * connection counts as broken only if each URL fails twice.
 */
public final class PeerReachability {
    private static final int ATTEMPTS = 2;

    private PeerReachability() {}

    /**
     * Returns why a host gets no answer from a running member. A rejected certificate is an answer.
     *
     * @param handshake the certificate of the member on that host, if it has one
     */
    public static Optional<String> ofRunning(HostAccess from, List<String> peerUrls, Optional<PeerHandshake> handshake)
            throws Failure, InterruptedException {
        TlsSettings tls = PeerHandshake.tlsSettings(handshake);
        return problem(
                peerUrls,
                url -> PeerProbe.run(from, url, () -> tls) instanceof PeerProbe.NoAnswer(String why)
                        ? Optional.of(why)
                        : Optional.empty());
    }

    /** Returns why a host could not reach a member that does not listen yet. A refused connection has arrived. */
    public static Optional<String> ofStopped(HostAccess from, List<String> peerUrls)
            throws Failure, InterruptedException {
        return problem(peerUrls, url -> {
            try {
                ChannelTimeout.closeQuietly(PeerProbe.connect(from, url));
                return Optional.empty();
            } catch (Failure failure) {
                PeerProbe.throwIfNotProbed(failure);
                return Optional.of(failure.why())
                        .filter(_ -> failure.is(PortReason.TIMEOUT) || failure.is(PortReason.NO_ROUTE));
            }
        });
    }

    @FunctionalInterface
    private interface Probe {
        Optional<String> problem(Endpoint.Url url) throws Failure, InterruptedException;
    }

    private static Optional<String> problem(List<String> peerUrls, Probe probe) throws Failure, InterruptedException {
        Optional<String> problem = Optional.empty();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            for (String url : peerUrls) {
                problem = probe.problem(Endpoint.Url.parse(url)).map(why -> url + ": " + why);
                if (problem.isEmpty()) {
                    return problem;
                }
            }
        }
        return problem;
    }
}
