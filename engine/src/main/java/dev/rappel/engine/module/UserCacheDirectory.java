package dev.rappel.engine.module;

import java.nio.file.Path;
import java.util.Map;

/**
 * Locates the user's cache directory, which may be deleted at any time.
 *
 * <p>It is {@code RAPPEL_CACHE} if set, otherwise {@code rappel} in {@code XDG_CACHE_HOME} or
 * {@code ~/.cache}.
 */
public final class UserCacheDirectory {
    private UserCacheDirectory() {}

    /** Resolves the directory for an environment and home directory, without creating it. */
    public static Path of(Map<String, String> environment, Path home) {
        String own = environment.getOrDefault("RAPPEL_CACHE", "");
        if (!own.isBlank()) {
            return Path.of(own).toAbsolutePath();
        }
        String xdg = environment.getOrDefault("XDG_CACHE_HOME", "");
        // The XDG specification requires relative paths to be ignored.
        Path caches = !xdg.isBlank() && Path.of(xdg).isAbsolute() ? Path.of(xdg) : home.resolve(".cache");
        return caches.resolve("rappel");
    }

    /** Resolves the directory for the current process. */
    public static Path ofThisUser() {
        return of(System.getenv(), Path.of(System.getProperty("user.home")));
    }
}
