package dev.rappel.modules.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The host names and IP addresses in a certificate's subjectAltName (RFC 5280). */
public record CertificateNames(List<String> names) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    public CertificateNames {
        names = List.copyOf(names);
    }

    /** Returns a certificate's names; none if they are missing or cannot be parsed. */
    public static CertificateNames of(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            for (List<?> one : all == null ? List.<List<?>>of() : all) {
                if (one.getFirst() instanceof Integer kind
                        && (kind == DNS_NAME || kind == IP_ADDRESS)
                        && one.get(1) instanceof String name) {
                    names.add(name);
                }
            }
        } catch (CertificateParsingException e) {
            return new CertificateNames(List.of());
        }
        return new CertificateNames(names);
    }

    /** Whether the certificate is valid for a host name or address. */
    public boolean has(String wanted) {
        return names.stream().anyMatch(name -> covers(name, wanted));
    }

    /**
     * Returns the given name if the certificate is valid for it, and otherwise another name from the certificate.
     * Skips names with an underscore, which Java cannot verify (javax.net.ssl.SNIHostName).
     */
    public String nearest(String wanted) {
        return has(wanted) && !wanted.contains("_")
                ? wanted
                : names.stream()
                        .filter(n -> !n.startsWith("*") && !n.contains("_"))
                        .findFirst()
                        .orElse(wanted);
    }

    private static boolean covers(String name, String wanted) {
        if (name.startsWith("*.")) {
            int dot = wanted.indexOf('.');
            return dot > 0 && wanted.substring(dot).equalsIgnoreCase(name.substring(1));
        }
        return name.equalsIgnoreCase(wanted) || isSameAddress(name, wanted);
    }

    /** Whether two strings denote the same IP address. An IPv6 address has several textual forms. */
    private static boolean isSameAddress(String name, String wanted) {
        try {
            return InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(wanted));
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }
}
