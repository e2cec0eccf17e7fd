package dev.rappel.rehearsal;

import dev.rappel.lab.cluster.CertificateTerms;
import dev.rappel.lab.cluster.CrlTerms;
import java.util.List;
import java.util.Optional;

/**
 * The key material that a member's configuration refers to. Only CA certificates are copied; the twin generates the rest
 * to match.
 */
public record CapturedTls(
        List<CapturedKeyPair> keyPairs, List<CaFile> caFiles, List<CrlFile> revocationLists, Optional<JwtKey> jwtKey) {
    public static final CapturedTls NONE = new CapturedTls(List.of(), List.of(), List.of(), Optional.empty());

    public CapturedTls {
        keyPairs = List.copyOf(keyPairs);
        caFiles = List.copyOf(caFiles);
        revocationLists = List.copyOf(revocationLists);
    }

    /** How the content of a file is encoded. */
    public enum Encoding {
        PEM,
        DER,
        /** The file holds nothing that can be parsed. */
        INVALID
    }

    /**
     * A file of trusted CAs, to which the twin adds its own.
     *
     * @param terms those of the CA that expires last; empty if they are unknown
     * @param certificates the CAs in PEM, which let the twin accept certificates that were issued for production
     */
    public record CaFile(
            FileAttributes file, Encoding encoding, Optional<CertificateTerms> terms, List<String> certificates) {
        public CaFile {
            certificates = List.copyOf(certificates);
            certificates.forEach(pem -> BundleSyntax.require(
                    pem.matches("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\n]+-----END CERTIFICATE-----\\n"),
                    "CA certificate in",
                    file.path()));
        }
    }

    /**
     * A certificate revocation list.
     *
     * @param terms empty if they are unknown
     */
    public record CrlFile(FileAttributes file, Encoding encoding, Optional<CrlTerms> terms) {}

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
