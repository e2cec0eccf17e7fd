package dev.rappel.modules.etcd.format.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Optional;

/** The algorithm and size of a certificate's key. */
public record KeyType(boolean isRsa, int bits) {
    public static final KeyType ECDSA = new KeyType(false, 256);
    public static final KeyType RSA = new KeyType(true, 2048);

    /** Returns the type for this certificate's successor. Its clients may support no other. */
    public static KeyType of(X509Certificate certificate) {
        return switch (certificate.getPublicKey()) {
            case RSAPublicKey key ->
                new KeyType(true, Math.max(RSA.bits, key.getModulus().bitLength()));
            case ECPublicKey key ->
                new KeyType(
                        false,
                        Math.max(
                                ECDSA.bits,
                                key.getParams().getCurve().getField().getFieldSize()));
            default -> ECDSA;
        };
    }

    /** Returns this type, or the other algorithm if the TLS 1.2 suites in {@code cipher-suites} all need that. */
    public KeyType suitedTo(Optional<String> cipherSuites) {
        boolean allowsRsa = cipherSuites.orElse("").contains("_RSA_");
        boolean allowsEcdsa = cipherSuites.orElse("").contains("_ECDSA_");
        if (allowsRsa == allowsEcdsa || allowsRsa == isRsa) {
            return this;
        }
        return allowsRsa ? RSA : ECDSA;
    }

    /** Returns why a member with these suites could not serve TLS 1.2 with the certificate. */
    public static Optional<String> mismatch(X509Certificate certificate, Optional<String> cipherSuites) {
        KeyType needed = of(certificate).suitedTo(cipherSuites);
        return needed.equals(of(certificate))
                ? Optional.empty()
                : Optional.of("has no %s key, which the member's cipher-suites need"
                        .formatted(needed.isRsa ? "RSA" : "ECDSA"));
    }

    public KeyPair generate() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(isRsa ? "RSA" : "EC");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }
}
