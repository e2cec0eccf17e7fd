package dev.rappel.engine.module;

import java.util.Optional;
import java.util.regex.Pattern;

/** A file or directory in storage that rclone reaches, written {@code REMOTE:PATH}. */
public record RemotePath(String remote, String path) {
    /** Excludes rclone's connection strings, which would put credentials into plans and journals. */
    private static final Pattern REMOTE = Pattern.compile("[\\p{L}\\p{N}_.+@][\\p{L}\\p{N}_.+@ -]*");

    public static Optional<RemotePath> parse(String text) {
        int colon = text.indexOf(':');
        return colon > 0 && REMOTE.matcher(text.substring(0, colon)).matches()
                ? Optional.of(new RemotePath(text.substring(0, colon), text.substring(colon + 1)))
                : Optional.empty();
    }

    /** Returns the file of that name in this directory. */
    public RemotePath resolve(String name) {
        return new RemotePath(remote, path.isEmpty() || path.endsWith("/") ? path + name : path + "/" + name);
    }

    public RemotePath parent() {
        return new RemotePath(remote, path.substring(0, path.lastIndexOf('/') + 1));
    }

    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return remote + ":" + path;
    }
}
