package dev.rappel.engine.module;

import java.util.Optional;

/**
 * A file to install on a host.
 *
 * <p>It is uploaded under a temporary name next to its target, synced, verified and renamed into
 * place. Content that the host already has is not sent again.
 *
 * @param content the file's content
 * @param target the absolute path on the host
 * @param mode permission bits in octal without a leading zero, such as {@code 644}
 * @param owner {@code user} or {@code user:group}; empty for the user the task runs as
 * @param differs whether the host's content was just observed to differ, so the check can be
 *     skipped; valid only immediately after that observation
 */
public record Upload(FileContent content, String target, String mode, Optional<String> owner, boolean differs) {
    /**
     * The root-owned directory on a host for files that are prefetched ahead of their task, each
     * named by its SHA-256. Files found here are not sent again.
     */
    public static final String PREFETCH_DIRECTORY = "/var/lib/rappel/early";

    /** The size in bytes below which prefetching gains nothing. */
    public static final long PREFETCH_THRESHOLD = 4 * 1024 * 1024;

    /** Creates an upload that first checks the existing file. */
    public Upload(FileContent content, String target, String mode, Optional<String> owner) {
        this(content, target, mode, owner, false);
    }

    public Upload {
        if (!target.startsWith("/")) {
            throw new IllegalArgumentException("not an absolute path: " + target);
        }
    }

    /** Returns the upload that prefetches this content into {@link #PREFETCH_DIRECTORY}. */
    public Upload prefetch() {
        return new Upload(content, PREFETCH_DIRECTORY + "/" + content.sha256(), "600", Optional.empty());
    }

    /** Whether this is a prefetch, for which no task is waiting yet. */
    public boolean isPrefetch() {
        return target.startsWith(PREFETCH_DIRECTORY + "/");
    }
}
