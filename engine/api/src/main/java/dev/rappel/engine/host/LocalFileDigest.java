package dev.rappel.engine.host;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.UserCacheDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Computes the SHA-256 of local files. Hashes of large files are cached on disk, so that later
 * plans and runs need not read them again.
 *
 * <p>A cache entry is valid while the file's inode, size and timestamps are unchanged, as in {@link
 * HostFileDigest}.
 */
public final class LocalFileDigest {
    /** Up to this size, hashing a file is as fast as a cache lookup. */
    private static final int MAX_UNCACHED_BYTES = 256 * 1024;

    /** The assumed resolution of file timestamps. Two writes within this interval may get the same timestamp. */
    private static final Duration TICK = Duration.ofMillis(100);

    private static final int DIGITS = 64;

    private LocalFileDigest() {}

    /** Returns the hash of the file's current content. */
    public static String of(Path file) throws IOException {
        return of(file, UserCacheDirectory.ofThisUser().resolve("digests"), Instant.now());
    }

    static String of(Path file, Path cacheDirectory, Instant now) throws IOException {
        if (Files.size(file) <= MAX_UNCACHED_BYTES) {
            return Sha256.of(file);
        }
        Map<String, Object> attributes = Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime");
        String stamp = "%s:%s:%s:%s:%s "
                .formatted(
                        attributes.get("dev"),
                        attributes.get("ino"),
                        attributes.get("size"),
                        attributes.get("lastModifiedTime"),
                        attributes.get("ctime"));
        Path entry = cacheDirectory.resolve("." + file.toAbsolutePath().normalize() + "=");
        String cached = Files.isRegularFile(entry) ? Files.readString(entry) : "";
        if (cached.startsWith(stamp) && cached.length() == stamp.length() + DIGITS) {
            return cached.substring(stamp.length());
        }
        String sha256 = Sha256.of(file);
        if (attributes.get("ctime") instanceof FileTime changed
                && changed.toInstant().plus(TICK).isBefore(now)) {
            store(entry, stamp + sha256);
        }
        return sha256;
    }

    private static void store(Path entry, String text) {
        try {
            Files.createDirectories(entry.getParent());
            Files.writeString(entry, text);
        } catch (IOException _) {
            // The cache is optional; the file is hashed again next time.
        }
    }
}
