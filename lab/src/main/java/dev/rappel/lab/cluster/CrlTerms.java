package dev.rappel.lab.cluster;

import java.math.BigInteger;
import java.security.cert.X509CRL;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/**
 * The content of a certificate revocation list.
 *
 * @param version 1 or 2
 * @param revoked the serial numbers of the revoked certificates
 */
public record CrlTerms(int version, Instant thisUpdate, Optional<Instant> nextUpdate, List<BigInteger> revoked) {
    public CrlTerms {
        revoked = List.copyOf(revoked);
    }

    /** Returns a list that every etcd version can parse, and that revokes nothing. */
    public static CrlTerms empty(Instant now) {
        return new CrlTerms(2, now, Optional.of(now.plus(CertificateAuthority.VALIDITY)), List.of());
    }

    /** @param serials the serial numbers of interest; other entries are left out */
    public static CrlTerms of(X509CRL list, Collection<BigInteger> serials) {
        return new CrlTerms(
                list.getVersion(),
                list.getThisUpdate().toInstant(),
                Optional.ofNullable(list.getNextUpdate()).map(Date::toInstant),
                serials.stream()
                        .distinct()
                        .filter(serial -> list.getRevokedCertificate(serial) != null)
                        .toList());
    }
}
