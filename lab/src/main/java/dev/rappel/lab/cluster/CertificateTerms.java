package dev.rappel.lab.cluster;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.bouncycastle.asn1.x509.KeyUsage;

/**
 * The serial number, validity period and key usage of a certificate.
 *
 * @param keyUsage the bits of {@link KeyUsage}; 0 if the certificate has no such extension
 */
public record CertificateTerms(BigInteger serial, Instant notBefore, Instant notAfter, int keyUsage) {
    /** In the order of {@link X509Certificate#getKeyUsage}. */
    private static final int[] KEY_USAGES = {
        KeyUsage.digitalSignature,
        KeyUsage.nonRepudiation,
        KeyUsage.keyEncipherment,
        KeyUsage.dataEncipherment,
        KeyUsage.keyAgreement,
        KeyUsage.keyCertSign,
        KeyUsage.cRLSign,
        KeyUsage.encipherOnly,
        KeyUsage.decipherOnly
    };

    public static CertificateTerms of(X509Certificate certificate) {
        boolean[] granted = certificate.getKeyUsage();
        int keyUsage = 0;
        for (int i = 0; granted != null && i < KEY_USAGES.length; i++) {
            keyUsage |= granted[i] ? KEY_USAGES[i] : 0;
        }
        return new CertificateTerms(
                certificate.getSerialNumber(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                keyUsage);
    }

    public boolean isValidAt(Instant time) {
        return !time.isBefore(notBefore) && time.isBefore(notAfter);
    }
}
