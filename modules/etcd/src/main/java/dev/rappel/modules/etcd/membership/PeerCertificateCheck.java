package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.host.peer.PeerHandshake;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.CertificateNames;
import dev.rappel.modules.tls.KeyPairCheck;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Tests a new member's peer certificate before anything is changed, because a learner that is rejected by its peers
 * never receives its data.
 *
 * @param host the new host
 * @param certificate the certificate that the member will present, with its {@code key}
 * @param caCertificates the CAs with which the member verifies its peers; empty if it does not verify them
 */
record PeerCertificateCheck(HostAccess host, PemReader certificate, PemReader key, Optional<PemReader> caCertificates) {
    private static final String RENEW = "use a CA that the members trust to issue a new certificate for ";

    /**
     * Checks that the certificate is valid for incoming peer connections.
     *
     * @param peerUrls the new member's peer URLs
     * @throws Failure of kind REFUSED if the peers would reject it
     */
    void checkIncoming(List<String> peerUrls) throws Failure {
        List<X509Certificate> chain = chain();
        CertificateNames names = CertificateNames.of(chain.getFirst());
        for (String written : peerUrls) {
            Endpoint.Url url = Endpoint.Url.parse(written);
            if (url.tls() && !names.has(url.host())) {
                throw refused(
                        "not valid for %s, only for %s"
                                .formatted(
                                        url.host(),
                                        names.names().isEmpty() ? "no address" : String.join(", ", names.names())),
                        RENEW + url.host());
            }
        }
    }

    /**
     * Checks that the new member and its peers accept each other's certificates on outgoing
     * connections.
     *
     * @param peerUrls the new member's peer URLs, for the help text
     * @throws Failure of kind REFUSED if either side would reject the handshake
     */
    void checkOutgoing(List<String> peerUrls, List<ListedMember> others) throws Failure, InterruptedException {
        PeerHandshake handshake = handshake();
        for (ListedMember other : others) {
            Optional<PeerHandshake.Refusal> refusal = handshake.with(host, other);
            if (refusal.isPresent()) {
                String why = refusal.get().why();
                throw switch (refusal.get().who()) {
                    case THIS_ONE ->
                        refused(
                                "rejected by %s: %s".formatted(other.name(), why),
                                RENEW + String.join(", ", peerUrls)
                                        + "; if they set peer-cert-allowed-cn, it must have that common name, which etcd-issue-certificates.yml gives it");
                    case THE_OTHER ->
                        refused(
                                "the new member could not verify %s with its peer-trusted-ca-file: %s"
                                        .formatted(other.name(), why),
                                "add the CA that the members trust to that file");
                };
            }
        }
    }

    PeerHandshake handshake() throws Failure {
        return new PeerHandshake(
                chain(),
                key.privateKey(),
                caCertificates.isPresent() ? caCertificates.get().certificates() : List.of());
    }

    private List<X509Certificate> chain() throws Failure {
        List<X509Certificate> chain = certificate.certificates();
        if (!KeyPairCheck.of(key.privateKey(), chain.getFirst().getPublicKey())) {
            throw refused("does not match the key %s".formatted(key.name()), "provide a matching certificate and key");
        }
        return chain;
    }

    private Failure refused(String why, String help) {
        return Failure.of(Failure.Kind.REFUSED, certificate.name() + ": " + why).help(help);
    }
}
