package dev.rappel.lab.twin;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The layout of a bundle, which is a tar archive so that operators can inspect it. The first entry holds the format
 * version. Every other entry is named after the SHA-256 of its content, and the manifest comes last.
 */
final class BundleFormat {
    static final String VERSION_ENTRY = "rappel-bundle-version";
    static final String VERSION = "1";
    static final String BLOB_PREFIX = "blobs/";
    static final String MANIFEST_PREFIX = "manifest/";
    static final int MAX_MANIFEST_BYTES = 8 << 20;
    static final int MAX_ENTRIES = 20_000;

    private BundleFormat() {}

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
