package dev.rappel.rehearsal;

import dev.rappel.lab.cluster.CertificateTerms;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * What the twin's CA copies from a certificate.
 *
 * @param subject the distinguished name in RFC 2253 format
 * @param extendedKeyUsages the OIDs; empty if the certificate does not restrict its usage
 * @param rsaKey whether the key is RSA, which decides the cipher suites that can be used
 * @param terms empty if the bundle does not record them
 */
public record CertificateProfile(
        String subject,
        List<String> dnsNames,
        List<String> ipAddresses,
        List<String> extendedKeyUsages,
        boolean rsaKey,
        Optional<CertificateTerms> terms) {
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;

    public CertificateProfile {
        subject = new X500Principal(subject).getName();
        dnsNames = List.copyOf(dnsNames);
        ipAddresses = List.copyOf(ipAddresses);
        extendedKeyUsages = List.copyOf(extendedKeyUsages);
        dnsNames.forEach(name -> BundleSyntax.require(name.matches("\\p{Graph}+"), "DNS name", name));
        ipAddresses.forEach(InetAddress::ofLiteral);
        extendedKeyUsages.forEach(oid -> BundleSyntax.require(oid.matches("[012](\\.\\d{1,9})+"), "key usage", oid));
    }

    public static CertificateProfile of(X509Certificate certificate) throws CertificateParsingException {
        return new CertificateProfile(
                certificate.getSubjectX500Principal().getName(),
                alternativeNames(certificate, DNS_NAME),
                alternativeNames(certificate, IP_ADDRESS),
                Objects.requireNonNullElse(certificate.getExtendedKeyUsage(), List.of()),
                certificate.getPublicKey() instanceof RSAKey,
                Optional.of(CertificateTerms.of(certificate)));
    }

    private static List<String> alternativeNames(X509Certificate certificate, Integer type)
            throws CertificateParsingException {
        List<String> names = new ArrayList<>();
        if (certificate.getSubjectAlternativeNames() != null) {
            for (List<?> name : certificate.getSubjectAlternativeNames()) {
                if (type.equals(name.getFirst())) {
                    names.add(String.valueOf(name.get(1)));
                }
            }
        }
        return names;
    }
}
