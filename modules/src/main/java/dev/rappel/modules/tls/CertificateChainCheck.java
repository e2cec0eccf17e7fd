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

/** Tells whether a certificate comes from an authority. */
public final class CertificateChainCheck {
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int KEY_CERT_SIGN = 5;

    private CertificateChainCheck() {}

    /**
     * Whether one of the authorities confirms a certificate now, on whatever way there is.
     *
     * @param chain the certificate, and others after it, of which some may lead to its authority
     */
    public static boolean of(List<X509Certificate> chain, Collection<X509Certificate> trusted) {
        if (trusted.contains(chain.getFirst())) {
            return true;
        }
        List<X509Certificate> authorities =
                trusted.stream().filter(CertificateChainCheck::canSign).toList();
        if (authorities.isEmpty()) {
            return false;
        }
        try {
            X509CertSelector wanted = new X509CertSelector();
            wanted.setCertificate(chain.getFirst());
            // By name and key alone, as Go: given whole, a plain one (X.509 v1) must outlive
            // what it signed, and a renewed one must have its old number.
            PKIXBuilderParameters parameters =
                    new PKIXBuilderParameters(
                            authorities.stream()
                                    .map(a ->
                                            new TrustAnchor(
                                                    a.getSubjectX500Principal(),
                                                    a.getPublicKey(),
                                                    null))
                                    .collect(Collectors.toSet()),
                            wanted);
            parameters.setRevocationEnabled(false);
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            var _ = CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (GeneralSecurityException refused) {
            return false;
        }
    }

    /**
     * The same, with a path on which every certificate permits an extended key usage, as Go
     * requires.
     */
    public static boolean of(
            List<X509Certificate> chain, Collection<X509Certificate> trusted, String usage) {
        return permits(chain.getFirst(), usage)
                && of(
                        chain.stream().filter(certificate -> permits(certificate, usage)).toList(),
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

    /** Go checks the dates and constraints of a root; Java takes a trust anchor as it is. */
    private static boolean canSign(X509Certificate ca) {
        Instant now = Instant.now();
        boolean[] keyUsage = ca.getKeyUsage();
        return !now.isBefore(ca.getNotBefore().toInstant())
                && !now.isAfter(ca.getNotAfter().toInstant())
                && (ca.getVersion() < 3 || ca.getBasicConstraints() >= 0)
                && (keyUsage == null || keyUsage[KEY_CERT_SIGN]);
    }
}
