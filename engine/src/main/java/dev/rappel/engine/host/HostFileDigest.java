package dev.rappel.engine.host;

import dev.rappel.engine.module.ShellResource;

/**
 * Shell functions that compute the SHA-256 of files on a host. Root caches the hashes of large
 * files on the host until the next boot, because each file is checked before and after its change
 * and in every later plan.
 *
 * <p>A cache entry is valid while the file's inode, size and timestamps are unchanged. The ctime is
 * set by the kernel and cannot be forged.
 */
public final class HostFileDigest {
    /** The cache directory, which mirrors the paths of the hashed files. */
    public static final String CACHE_DIRECTORY = "/run/rappel/sums";

    private HostFileDigest() {}

    /**
     * {@code digest FILE SIZE} sets {@code h} to the file's hash, or fails with the error in {@code
     * h}. {@code placed FILE STAMP SUM} caches the hash of a newly installed file, provided that
     * only its name and permissions have changed since {@code stamp} printed {@code STAMP}.
     */
    // uutils' stat prints nanoseconds only in the human-readable formats (%y, %z), which GNU's
    // supports
    // too. openssl uses the CPU's SHA instructions, which reduces the load on the host, but starts
    // too
    // slowly for small files.
    public static final String SCRIPT =
            "sums=" + CACHE_DIRECTORY + ShellResource.text(HostFileDigest.class, "file-digest.sh");
}
