package dev.rappel.modules.etcd.format.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;

/**
 * When a certificate expires.
 *
 * @param file its file, for messages
 */
public record ExpiringCertificate(String file, String subject, Instant end, boolean hasExpired) {
    static ExpiringCertificate of(String file, X509Certificate certificate, Instant now) {
        return new ExpiringCertificate(
                file,
                certificate.getSubjectX500Principal().getName(),
                Validity.end(certificate),
                Validity.hasExpired(certificate, now));
    }

    @Override
    public String toString() {
        return file + (hasExpired ? " expired at " : " expires at ") + end + " (" + subject + ")";
    }
}
