package dev.rappel.modules.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Checks whether a certificate chains to a trusted CA. */
public final class CertificateChainCheck {
    /** The extended key usage of TLS servers (RFC 5280, 4.2.1.12). */
    public static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    /** The extended key usage of TLS clients. */
    public static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int KEY_CERT_SIGN = 5;

    private CertificateChainCheck() {}

    /**
     * Whether any currently valid path leads from the certificate to a trusted CA.
     *
     * @param chain the certificate, followed by possible intermediates
     */
    public static boolean of(List<X509Certificate> chain, Collection<X509Certificate> trusted) {
        if (trusted.contains(chain.getFirst())) {
            return true;
        }
        // Java ignores the name constraints of a trust anchor.
        List<String> names = CertificateNames.of(chain.getFirst()).names();
        List<X509Certificate> caCertificates = trusted.stream()
                .filter(CertificateChainCheck::canSign)
                .filter(ca -> names.stream().allMatch(name -> CaConstraints.permits(ca, name)))
                .toList();
        if (caCertificates.isEmpty()) {
            return false;
        }
        try {
            X509CertSelector wanted = new X509CertSelector();
            wanted.setCertificate(chain.getFirst());
            // Anchor by name and key only, as Go does. With a full certificate, Java requires an
            // X.509 v1 CA to
            // outlive what it signed, and a renewed CA to keep its serial number.
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                    caCertificates.stream()
                            .map(a -> new TrustAnchor(a.getSubjectX500Principal(), a.getPublicKey(), null))
                            .collect(Collectors.toSet()),
                    wanted);
            parameters.setRevocationEnabled(false);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            var _ = CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (GeneralSecurityException refused) {
            return false;
        }
    }

    /**
     * Like {@link #of(List, Collection)}, but every certificate in the path must permit the
     * extended key usage, as Go requires.
     */
    public static boolean of(List<X509Certificate> chain, Collection<X509Certificate> trusted, String usage) {
        return permits(chain.getFirst(), usage)
                && of(
                        chain.stream()
                                .filter(certificate -> permits(certificate, usage))
                                .toList(),
                        trusted.stream().filter(ca -> permits(ca, usage)).toList());
    }

    /** Whether a certificate permits the extended key usage with this OID. */
    public static boolean permits(X509Certificate certificate, String usage) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /**
     * Whether a CA certificate is allowed to sign. This check matches Go, which verifies the validity period and
     * constraints of a root, whereas Java accepts any trust anchor.
     */
    public static boolean canSign(X509Certificate ca) {
        Instant now = Instant.now();
        boolean[] keyUsage = ca.getKeyUsage();
        return !now.isBefore(ca.getNotBefore().toInstant())
                && !now.isAfter(ca.getNotAfter().toInstant())
                && (ca.getVersion() < 3 || ca.getBasicConstraints() >= 0)
                && (keyUsage == null || keyUsage[KEY_CERT_SIGN]);
    }
}
