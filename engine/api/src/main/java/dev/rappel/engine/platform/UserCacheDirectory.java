package dev.rappel.engine.platform;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * Locates the user's cache directory, which may be deleted at any time.
 *
 * <p>It is {@code RAPPEL_CACHE} if set, otherwise {@code rappel} in {@code XDG_CACHE_HOME} or
 * {@code ~/.cache}.
 */
public final class UserCacheDirectory {
    private static final int BUFFER_BYTES = 1 << 16;

    private UserCacheDirectory() {}

    /** Resolves the directory for an environment and home directory, without creating it. */
    public static Path of(Map<String, String> environment, Path home) {
        String own = environment.getOrDefault("RAPPEL_CACHE", "");
        if (!own.isBlank()) {
            return Path.of(LocalPaths.expandHome(own)).toAbsolutePath();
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

    /**
     * Copies a stream to a file in the cache.
     *
     * @param directory the part of the cache that a failure names, because the file may be a temporary one
     * @throws IOException if the stream cannot be read
     * @throws Failure if the file cannot be written
     */
    public static void write(InputStream in, Path file, Path directory) throws IOException, Failure {
        byte[] buffer = new byte[BUFFER_BYTES];
        boolean reading = false;
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int count = 0; count >= 0; ) {
                out.write(buffer, 0, count);
                reading = true;
                count = in.read(buffer);
                reading = false;
            }
        } catch (IOException e) {
            if (reading) {
                throw e;
            }
            throw unusable(directory, e);
        }
    }

    /** Returns the failure for a file or directory in the cache that cannot be accessed. */
    public static Failure unusable(Path path, IOException cause) {
        String why = switch (cause) {
            case AccessDeniedException _ -> "Permission denied";
            case FileAlreadyExistsException _ -> "Not a directory";
            case FileSystemException e ->
                Objects.requireNonNullElse(e.getReason(), e.getClass().getSimpleName());
            default -> String.valueOf(cause.getMessage());
        };
        return Failure.of(Failure.Kind.REFUSED, "the cache on this machine is full or not writable")
                .why(path + ": " + why)
                .help("free up space or fix the permissions there, or choose another directory with RAPPEL_CACHE=DIR")
                .cause(cause);
    }
}
