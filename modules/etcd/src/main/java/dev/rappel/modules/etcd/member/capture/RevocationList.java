package dev.rappel.modules.etcd.member.capture;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.Optional;

/**
 * The content of a CRL file.
 *
 * @param isDer whether it is in DER rather than PEM
 */
public record RevocationList(X509CRL content, boolean isDer) {
    private static final byte DER_SEQUENCE = 0x30;

    /** Returns empty if the file holds no CRL. */
    static Optional<RevocationList> parse(byte[] file) {
        try {
            return Optional.ofNullable(
                            CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(file)))
                    .map(list -> new RevocationList((X509CRL) list, file[0] == DER_SEQUENCE));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }
}
