package dev.rappel.rehearsal;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The layout of a bundle, which is a tar archive so that operators can inspect it. The first entry holds the format
 * version. Every other entry is named after the SHA-256 of its content, and the manifest comes last.
 */
final class BundleFormat {
    static final String VERSION_ENTRY = "rappel-bundle-version";
    static final String VERSION = "2";
    static final String BLOB_PREFIX = "blobs/";
    static final String MANIFEST_PREFIX = "manifest/";
    static final int MAX_MANIFEST_BYTES = 8 << 20;
    static final int MAX_ENTRIES = 20_000;

    private BundleFormat() {}

    /** Whether these first bytes of a file are those of a bundle, as far as they go. */
    static boolean isStartOfBundle(byte[] start) {
        byte[] magic = (VERSION_ENTRY + "\0").getBytes(StandardCharsets.US_ASCII);
        int length = Math.min(start.length, magic.length);
        return Arrays.equals(start, 0, length, magic, 0, length);
    }

    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
