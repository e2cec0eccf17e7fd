package dev.rappel.lab.process;

import dev.rappel.engine.module.UserCacheFolder;
import java.nio.file.Path;

/**
 * The cache directory for releases, images and labs. Everything in it can be recreated, so it may
 * be deleted while no lab is running.
 */
public record CacheFolder(Path root) {
    /** Returns the current user's cache directory. */
    public static CacheFolder ofThisUser() {
        return new CacheFolder(UserCacheFolder.ofThisUser());
    }

    public Path releases() {
        return root.resolve("releases");
    }

    public Path images() {
        return root.resolve("images");
    }

    /** Returns the parent directory of all lab directories. */
    public Path labs() {
        return root.resolve("lab");
    }
}
