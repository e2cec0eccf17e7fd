package dev.rappel.engine.ssh.keys;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.time.Instant;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/** Checks the validity period of an SSH certificate. */
public final class CertificateValidity {
    private CertificateValidity() {}

    /** Returns why the certificate is not currently valid, or empty if it is. */
    public static Optional<String> problem(Certificate<?> certificate) {
        Instant now = Instant.now();
        Instant from = certificate.getValidAfter().toInstant();
        Instant until = certificate.getValidBefore().toInstant();
        if (now.isBefore(from)) {
            return Optional.of("it is not valid before " + from);
        }
        return now.isBefore(until) ? Optional.empty() : Optional.of("it expired at " + until);
    }

    /**
     * Checks the validity period if the blob is a certificate. Returns empty for a plain key, which never expires.
     */
    public static Optional<String> problem(PublicKeyBlob key) {
        return read(key).flatMap(CertificateValidity::problem);
    }

    /** Parses a certificate; returns empty for a plain key or a malformed blob. */
    public static Optional<Certificate<?>> read(PublicKeyBlob key) {
        try {
            return new Buffer.PlainBuffer(key.bytes()).readPublicKey() instanceof Certificate<?> certificate
                    ? Optional.of(certificate)
                    : Optional.empty();
        } catch (Buffer.BufferException | RuntimeException e) {
            return Optional.empty();
        }
    }
}
