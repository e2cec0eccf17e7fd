package dev.rappel.modules.tls;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A certificate that has expired or is about to.
 *
 * @param file its file, for messages
 * @param subject its subject name
 * @param end its expiry time
 * @param hasExpired whether it has expired
 */
public record ExpiringCertificate(String file, String subject, Instant end, boolean hasExpired) {
    /**
     * Returns the earliest-expiring certificate in the file, if it expires within the given period. Ignores a
     * certificate that is superseded by a newer one with the same subject, as happens in CA bundles.
     */
    public static Optional<ExpiringCertificate> of(PemReader file, Instant now, Duration within) throws Failure {
        List<X509Certificate> all = file.certificates();
        Instant limit = now.plus(within);
        return all.stream()
                .filter(c -> end(c).isBefore(limit))
                .filter(c -> all.stream().noneMatch(other -> replaces(other, c)))
                .min(Comparator.comparing(ExpiringCertificate::end))
                .map(c -> new ExpiringCertificate(
                        file.name(), c.getSubjectX500Principal().getName(), end(c), end(c).isBefore(now)));
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static boolean replaces(X509Certificate other, X509Certificate old) {
        return end(other).isAfter(end(old)) && other.getSubjectX500Principal().equals(old.getSubjectX500Principal());
    }

    @Override
    public String toString() {
        return file + (hasExpired ? " expired at " : " expires at ") + end + " (" + subject + ")";
    }
}
