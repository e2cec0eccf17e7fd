package dev.rappel.modules.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;

/** Checks that a private key matches a certificate by signing and verifying test data. */
public final class KeyPairCheck {
    private static final byte[] TEST_DATA = {1, 2, 3, 4};

    private KeyPairCheck() {}

    /** Whether the private key matches the public key. */
    public static boolean of(PrivateKey key, PublicKey certified) {
        String kind = certified.getAlgorithm();
        if (!kind.equals(key.getAlgorithm())) {
            return false;
        }
        String algorithm = switch (kind) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> kind;
        };
        byte[] signed;
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(TEST_DATA);
            signed = signature.sign();
        } catch (GeneralSecurityException e) {
            return true; // Java cannot use this key, but the server may
        }
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify(certified);
            signature.update(TEST_DATA);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // for example, a key on a different curve
        }
    }
}
