package dev.rappel.lab.load;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The PEM files for a TLS connection to etcd.
 *
 * @param ca the CA certificates used to verify members
 * @param own the client certificate and key, if members require one
 */
public record ClientPemFiles(Path ca, Optional<Identity> own) {
    /**
     * A client certificate and its private key.
     *
     * @param certificate the client certificate, followed by any intermediate certificates
     * @param key the unencrypted private key in PKCS#8, PKCS#1 (cfssl, openssl before 3) or SEC1 format
     */
    public record Identity(Path certificate, Path key) {}

    /** Returns files for mutual TLS, as required by etcd's {@code --client-cert-auth}. */
    public static ClientPemFiles mutual(Path ca, Path certificate, Path key) {
        return new ClientPemFiles(ca, Optional.of(new Identity(certificate, key)));
    }
}
