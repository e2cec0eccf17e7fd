package dev.rappel.modules.etcd.job.certificates;

import static dev.rappel.modules.tls.CertificateChainCheck.CLIENT_AUTH;
import static dev.rappel.modules.tls.CertificateChainCheck.SERVER_AUTH;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.format.tls.CommonName;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.tls.CaConstraints;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A member's certificate with its key, as PEM.
 *
 * <p>Rappel installs new ones in {@link #DIRECTORY}, under the same names that {@code etcd_certificates} has them.
 */
public record MemberCertificate(TlsFile certificate, TlsFile key) {
    public static final String DIRECTORY = "/etc/etcd/pki/";
    public static final String CA = "ca.pem";

    /**
     * Returns why a member could not use it.
     *
     * @param cas those that must accept it; empty if none is known
     * @param names the names and addresses that it must cover; empty for a certificate that only a client uses
     * @param asClient whether the member also dials with it
     */
    public Optional<String> problem(List<X509Certificate> cas, Collection<String> names, boolean asClient)
            throws Failure {
        List<X509Certificate> chain = certificate.chain();
        X509Certificate leaf = chain.getFirst();
        List<String> uncovered = names.stream()
                .filter(name -> !CertificateNames.of(leaf).has(name))
                .toList();
        Optional<TlsFault> fault =
                MemberTls.of(Map.of("cert-file", certificate, "key-file", key))
                        .faults(Instant.now(), Optional.empty())
                        .stream()
                        .filter(each -> each.kind() != TlsFault.Kind.PARTLY_SKIPPED)
                        .findFirst();
        if (fault.isPresent()) {
            return fault.map(each -> "cannot be used: " + each.what());
        } else if (!cas.isEmpty() && !CertificateChainCheck.of(chain, cas)) {
            return constraintViolation(chain, cas)
                    .or(() -> Optional.of("is signed by another CA, "
                            + leaf.getIssuerX500Principal().getName()));
        } else if (!uncovered.isEmpty()) {
            return Optional.of("is not valid for " + String.join(", ", uncovered));
        } else if (!names.isEmpty() && !CertificateChainCheck.permits(leaf, SERVER_AUTH)) {
            return Optional.of("is not valid for servers");
        } else if (asClient && !CertificateChainCheck.permits(leaf, CLIENT_AUTH)) {
            return Optional.of("is not valid for clients, and a member acts as one");
        } else if (!cas.isEmpty()
                && ((!names.isEmpty() && !CertificateChainCheck.of(chain, cas, SERVER_AUTH))
                        || (asClient && !CertificateChainCheck.of(chain, cas, CLIENT_AUTH)))) {
            return Optional.of("is from a CA whose extended key usage does not permit both serverAuth and clientAuth");
        }
        return Optional.empty();
    }

    /** Returns why a certificate is not trusted, if the cause is a name that its CA may not sign. */
    static Optional<String> constraintViolation(List<X509Certificate> chain, List<X509Certificate> cas) {
        return CaConstraints.violation(
                        CaConstraints.issuers(
                                chain.getFirst(),
                                Stream.concat(cas.stream(), chain.stream()).toList()),
                        CertificateNames.of(chain.getFirst()).names())
                .filter(_ -> !CertificateChainCheck.of(chain, cas))
                .map("is invalid: "::concat);
    }

    /** Whether a member with these options accepts the certificate's name from a peer. */
    public static boolean isAllowedPeer(X509Certificate leaf, Function<String, Optional<String>> option) {
        List<String> common = CommaSeparated.split(
                option.apply("peer-cert-allowed-cn").stream().toList());
        List<String> hosts = CommaSeparated.split(
                option.apply("peer-cert-allowed-hostname").stream().toList());
        return (common.isEmpty() || common.contains(CommonName.of(leaf.getSubjectX500Principal())))
                && (hosts.isEmpty() || hosts.stream().anyMatch(CertificateNames.of(leaf)::has));
    }

    /**
     * Returns why a peer would reject a connection with this certificate.
     *
     * @param peerAddress where the host dials the peer, which selects the connection's source address
     * @param cas those that the peer trusts; empty if it verifies nothing
     */
    public Optional<String> problemAsPeer(
            HostAccess host, HostAccess peer, String peerAddress, List<X509Certificate> cas)
            throws Failure, InterruptedException {
        if (cas.isEmpty()) {
            return Optional.empty();
        } else if (!CertificateChainCheck.of(certificate.chain(), cas)) {
            return Optional.of("is signed by a CA that " + peer.name() + " does not trust");
        }
        return uncoveredSources(peer, AddressSettings.sourcesTowards(host, List.of(peerAddress))).stream()
                .findFirst()
                .map(source -> "is not valid for " + source + ", the source address that the peers see");
    }

    /**
     * etcd accepts a connection from one of the certificate's IP addresses, or from one that the peer associates with
     * one of its DNS names (client/pkg/transport/listener_tls.go).
     */
    private List<String> uncoveredSources(HostAccess peer, List<String> sources) throws Failure, InterruptedException {
        CertificateNames names = CertificateNames.of(certificate.chain().getFirst());
        List<String> uncovered = new ArrayList<>(
                sources.stream().filter(source -> !names.has(source)).toList());
        for (String name : names.names()) {
            if (name.startsWith("*.")) {
                return List.of(); // That depends on reverse DNS, which the restart's own checks find out.
            } else if (!uncovered.isEmpty()) {
                HostRoute.to(peer, name).forEach(route -> uncovered.remove(route.address()));
            }
        }
        return names.names().isEmpty() ? List.of() : uncovered;
    }
}
