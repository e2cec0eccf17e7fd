package dev.rappel.modules.etcd.member.peer;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares a peer certificate with the names that the peers verify when they connect to its member. */
public final class PeerNames {

    private PeerNames() {}

    /** Returns what the certificate lacks. Peers try a member's URLs in turn, so one that works is enough. */
    public static Optional<String> whyUnreachable(X509Certificate certificate, List<Endpoint.Url> peerUrls) {
        CertificateNames names = CertificateNames.of(certificate);
        if (peerUrls.isEmpty() || peerUrls.stream().anyMatch(url -> !url.tls() || names.has(url.host()))) {
            return Optional.empty();
        }
        return Optional.of("not valid for %s, only for %s"
                .formatted(
                        peerUrls.stream().map(Endpoint.Url::host).distinct().collect(Collectors.joining(" or ")),
                        names.names().isEmpty() ? "no address" : String.join(", ", names.names())));
    }
}
