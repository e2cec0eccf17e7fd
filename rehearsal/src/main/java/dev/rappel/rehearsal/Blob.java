package dev.rappel.rehearsal;

/**
 * A reference to content that is stored in a bundle.
 *
 * @param sha256 the checksum in lowercase hexadecimal
 * @param size the size in bytes
 */
public record Blob(String sha256, long size) {
    public Blob {
        BundleSyntax.require(sha256.matches("[0-9a-f]{64}"), "checksum", sha256);
        BundleSyntax.require(size >= 0, "size", size);
    }
}
