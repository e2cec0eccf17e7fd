package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.modules.etcd.format.tls.CommonName;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the common name by which members can tell a peer from a client of the same CA: {@code peer-cert-allowed-cn}. */
public final class PeerCommonName {
    public static final String OPTION = "peer-cert-allowed-cn";

    /** The common name of the peer certificates that Rappel issues. */
    public static final String ISSUED = "etcd-peer";

    private PeerCommonName() {}

    /**
     * Returns the name that all peer certificates share, and that no known client has.
     *
     * @param peers the certificate with which each host's member dials its peers
     * @param clients the client certificates that are at hand
     */
    public static Optional<String> of(Map<String, X509Certificate> peers, List<X509Certificate> clients) {
        // A single member's own name would lock out those that join later.
        Set<String> unsuitable = new HashSet<>(peers.keySet());
        if (peers.size() == 1) {
            peers.values()
                    .forEach(peer -> unsuitable.addAll(CertificateNames.of(peer).names()));
        }
        clients.forEach(client -> unsuitable.add(nameOf(client)));
        List<String> names =
                peers.values().stream().map(PeerCommonName::nameOf).distinct().toList();
        // Since 3.5.15, a comma separates several names.
        boolean isUsable = names.size() == 1
                && !unsuitable.contains(names.getFirst())
                && names.getFirst().matches("[^,\\n]+");
        return isUsable ? Optional.of(names.getFirst()) : Optional.empty();
    }

    private static String nameOf(X509Certificate certificate) {
        return CommonName.of(certificate.getSubjectX500Principal());
    }
}
