package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the hashes of local files, which are assumed not to change while a command runs. */
public final class LocalFileDigestCache {
    private final Map<Path, FileContent.Local> known = new ConcurrentHashMap<>();

    /**
     * @throws UncheckedIOException when the file cannot be read
     */
    public FileContent.Local file(Path file) {
        return known.computeIfAbsent(file.toAbsolutePath().normalize(), LocalFileDigestCache::read);
    }

    private static FileContent.Local read(Path file) {
        try {
            return new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
