package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.engine.text.Failure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Extracts selected files from a {@code .tar.gz}. Entry paths are never used as output paths. */
final class ReleaseTarReader {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final long MAX_ENTRY_BYTES = 1L << 30;

    private ReleaseTarReader() {}

    private static TarArchiveInputStream open(Path archive) throws IOException {
        return new TarArchiveInputStream(new BufferedInputStream(
                new GZIPInputStream(Files.newInputStream(archive), BUFFER_BYTES), BUFFER_BYTES));
    }

    /**
     * Extracts the regular files with these base names directly into a directory of the cache.
     *
     * @return the names that were found
     * @throws IOException if the archive cannot be read
     * @throws Failure if the cache cannot be written
     */
    static Set<String> extract(Path archive, Set<String> names, Path into) throws IOException, Failure {
        Set<String> found = new HashSet<>();
        try (TarArchiveInputStream tar = open(archive)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String path = entry.getName();
                String name = path.substring(path.lastIndexOf('/') + 1);
                if (entry.getSize() > MAX_ENTRY_BYTES) {
                    throw new IOException("entry too large: " + entry.getSize() + " bytes");
                }
                if (entry.isFile() && names.contains(name) && depth(path) <= 1 && found.add(name)) {
                    UserCacheDirectory.write(tar, into.resolve(name), Objects.requireNonNull(into.getParent()));
                }
            }
        }
        return found;
    }

    /** Returns the path of the first entry, or an empty string for an empty archive. */
    static String first(Path archive) throws IOException {
        try (TarArchiveInputStream tar = open(archive)) {
            TarArchiveEntry entry = tar.getNextEntry();
            return entry == null ? "" : entry.getName();
        }
    }

    /** Counts the directories in a path, ignoring a leading {@code ./}. */
    private static long depth(String path) {
        return path.replaceFirst("^\\./", "").chars().filter(c -> c == '/').count();
    }
}
