package dev.rappel.engine.ssh.keys;

import java.io.IOException;

/**
 * A key that can be offered for authentication.
 *
 * @param name a display name: a file or an agent key
 * @param algorithm the signature algorithm to request
 * @param publicKey the public key or its certificate
 * @param signer signs with the private key
 */
public record LoginKey(String name, String algorithm, PublicKeyBlob publicKey, Signer signer) {
    /** Signs data with a private key. */
    @FunctionalInterface
    public interface Signer {
        /** Returns the signature in SSH wire format: algorithm name, then bytes. */
        byte[] sign(byte[] data) throws IOException;
    }

    /** Returns the signature algorithm for a key or certificate type. SHA-1 is never used. */
    public static String algorithm(String type) {
        return switch (type) {
            case "ssh-rsa" -> "rsa-sha2-512";
            case "ssh-rsa-cert-v01@openssh.com" -> "rsa-sha2-512-cert-v01@openssh.com";
            default -> type;
        };
    }
}
