package dev.rappel.lab.twin;

import java.util.List;
import java.util.Optional;

/**
 * The key material that a member's configuration refers to. None of it is captured; the twin generates its own.
 *
 * @param caFiles the trusted CA files, each of which receives the twin's CA
 * @param revocationLists the CRL files, each of which receives an empty list
 */
public record CapturedTls(
        List<CapturedKeyPair> keyPairs,
        List<FileAttributes> caFiles,
        List<FileAttributes> revocationLists,
        Optional<JwtKey> jwtKey) {
    public static final CapturedTls NONE = new CapturedTls(List.of(), List.of(), List.of(), Optional.empty());

    public CapturedTls {
        keyPairs = List.copyOf(keyPairs);
        caFiles = List.copyOf(caFiles);
        revocationLists = List.copyOf(revocationLists);
    }

    /**
     * The key files of {@code --auth-token=jwt}.
     *
     * @param signMethod such as {@code RS256}
     */
    public record JwtKey(String signMethod, Optional<FileAttributes> privateKey, Optional<FileAttributes> publicKey) {
        public JwtKey {
            BundleSyntax.require(signMethod.matches("[RPEH]S(256|384|512)|EdDSA"), "JWT sign method", signMethod);
        }
    }
}
