package dev.rappel.lab.process;

import dev.rappel.engine.platform.UserCacheDirectory;
import java.nio.file.Path;

/**
 * The cache directory for releases, images and labs. Everything in it can be recreated, so it may
 * be deleted while no lab is running.
 */
public record CacheDirectory(Path root) {
    /** Returns the current user's cache directory. */
    public static CacheDirectory ofThisUser() {
        return new CacheDirectory(UserCacheDirectory.ofThisUser());
    }

    public Path releases() {
        return root.resolve("releases");
    }

    public Path images() {
        return root.resolve("images");
    }

    /** Returns the directory of the Debian packages that are installed on the hosts of some labs. */
    public Path packages() {
        return root.resolve("packages");
    }

    /** Returns the directory of the lock files of running rehearsals. */
    public Path twinLocks() {
        return root.resolve("twin-locks");
    }

    /** Returns the parent directory of all lab directories. */
    public Path labs() {
        return root.resolve("lab");
    }
}
