package dev.rappel.modules.etcd.job.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks, without writing, whether a snapshot can be saved in a directory. */
final class SnapshotDirectoryCheck {
    private static final long KILOBYTE = 1_000;
    private static final long MEGABYTE = 1_000_000;

    private SnapshotDirectoryCheck() {}

    /**
     * Returns the reason why the snapshot cannot be saved, if any.
     *
     * @param size the database size in bytes
     */
    static Optional<String> problem(Path directory, long size) {
        Path existing = directory.toAbsolutePath().normalize();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing)) {
            return Optional.of("cannot save snapshots in " + directory + ": " + existing + " is a file");
        } else if (!Files.isWritable(existing)) {
            return Optional.of("cannot save snapshots in " + directory + ": " + existing + " is not writable");
        }
        try {
            long freeBytes = Files.getFileStore(existing).getUsableSpace();
            return freeBytes >= size
                    ? Optional.empty()
                    : Optional.of("the snapshot needs "
                            + rounded(size)
                            + ", but "
                            + existing
                            + " has only "
                            + rounded(freeBytes)
                            + " free");
        } catch (IOException e) {
            return Optional.of("cannot determine the free space in " + existing + ": " + e);
        }
    }

    private static String rounded(long bytes) {
        return bytes < 10 * MEGABYTE ? bytes / KILOBYTE + " kB" : bytes / MEGABYTE + " MB";
    }
}
