package dev.rappel.rehearsal;

/**
 * A certificate and its key on a member's host. The twin issues its own at the same paths, which may be one file.
 *
 * @param role what the configuration uses it for, such as {@code client} or {@code peer}
 */
public record CapturedKeyPair(String role, FileAttributes certificate, FileAttributes key, CertificateProfile profile) {
    public CapturedKeyPair {
        BundleSyntax.line("TLS role", role);
    }
}
