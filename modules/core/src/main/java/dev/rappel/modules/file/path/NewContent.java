package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Step;
import java.util.Optional;

/** The desired content of a file. */
public interface NewContent {
    /** The SHA-256 in hexadecimal; an empty string if it is not known in advance. */
    String sha256();

    /** The size in bytes; negative if it is not known in advance. */
    long size();

    /** Whether the content must not be shown. */
    boolean secret();

    /** Whether the host obtains the content itself, staging it at a temporary path first. */
    default boolean isFetched() {
        return false;
    }

    /** The file on the host that the content is copied from. */
    default Optional<HostPath> origin() {
        return Optional.empty();
    }

    /** The content as text; empty if it is binary, too long, or not available locally. */
    Optional<String> text();

    /** A short description: the size or the source. */
    String describe();

    /**
     * Returns the step that installs the content atomically.
     *
     * @param ids the owner in chown's format; empty for the task's user
     * @param differs whether the path is already known to have different content
     */
    Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs);
}
