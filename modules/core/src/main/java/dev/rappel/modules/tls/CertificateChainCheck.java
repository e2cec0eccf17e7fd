package dev.rappel.modules.tls;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks whether a certificate chains to a trusted CA. */
public final class CertificateChainCheck {
    /** The extended key usage of TLS servers (RFC 5280, 4.2.1.12). */
    public static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    /** The extended key usage of TLS clients. */
    public static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int KEY_CERT_SIGN = 5;

    /** RSA and ECDSA with SHA-256, SHA-384 or SHA-512, and Ed25519. */
    private static final Pattern GO_SIGNATURES = Pattern.compile(
            "1\\.2\\.840\\.113549\\.1\\.1\\.1[123]|1\\.2\\.840\\.10045\\.4\\.3\\.[234]|1\\.3\\.101\\.112");

    private static final String RSA_PSS = "1.2.840.113549.1.1.10";
    private static final Map<String, Integer> PSS_SALT_BYTES = Map.of("SHA-256", 32, "SHA-384", 48, "SHA-512", 64);

    private CertificateChainCheck() {}

    /** Applies the rules in which Go is stricter than Java to a path, leaf first, that Java has validated. */
    private static boolean isAcceptedByGo(List<X509Certificate> path, X509Certificate root) {
        for (int i = 0; i < path.size(); i++) {
            X509Certificate issuer = i + 1 < path.size() ? path.get(i + 1) : root;
            // Go compares the encoded names, in which a PrintableString differs from a UTF8String.
            boolean sameName = Arrays.equals(
                    path.get(i).getIssuerX500Principal().getEncoded(),
                    issuer.getSubjectX500Principal().getEncoded());
            if (!sameName || !hasGoSignature(path.get(i))) {
                return false;
            }
        }
        // Java ignores the path length of an anchor. A version 1 certificate has none.
        return root.getVersion() < 3 || root.getBasicConstraints() >= path.size() - 1;
    }

    /** Go supports RSA-PSS only with a salt as long as the hash, which is not OpenSSL's default. */
    private static boolean hasGoSignature(X509Certificate certificate) {
        if (!certificate.getSigAlgOID().equals(RSA_PSS)) {
            return GO_SIGNATURES.matcher(certificate.getSigAlgOID()).matches();
        }
        try {
            AlgorithmParameters encoded = AlgorithmParameters.getInstance("RSASSA-PSS");
            encoded.init(certificate.getSigAlgParams());
            PSSParameterSpec pss = encoded.getParameterSpec(PSSParameterSpec.class);
            return pss.getSaltLength() == PSS_SALT_BYTES.getOrDefault(pss.getDigestAlgorithm(), -1);
        } catch (GeneralSecurityException | IOException unreadable) {
            return false;
        }
    }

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
            List<X509Certificate> path =
                    CertPathBuilder.getInstance("PKIX").build(parameters).getCertPath().getCertificates().stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            // Java finds no path to validate if the leaf has the name and the key of an anchor.
            return path.isEmpty() || caCertificates.stream().anyMatch(root -> isAcceptedByGo(path, root));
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
