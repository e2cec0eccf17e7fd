package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.platform.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;

/**
 * Reserves the name of a snapshot while it is written, against other processes that use the directory.
 *
 * <p>The claim is a lock on {@code NAME.lock}. The kernel releases it when its process dies, which is how the partial
 * file of a killed run is told from that of a running one. The partial file itself cannot carry the lock, because
 * closing any descriptor of a file releases the process's locks on it.
 */
final class SnapshotClaim implements AutoCloseable {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final String EXTENSION = ".db";
    private static final String LOCK = ".lock";
    private static final String PART = ".part";

    /** Without a lock to test, a partial file is abandoned once nothing has written to it for this long. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private final Path file;
    private final FileChannel lock;

    private SnapshotClaim(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /**
     * Claims an unused name. A second snapshot of one revision within a second gets a suffix.
     *
     * @param tag keeps the name unique in a place that no claim covers
     */
    static SnapshotClaim acquire(Path directory, String cluster, Instant time, long revision, Optional<String> tag)
            throws IOException {
        String stem = prefix(cluster) + STAMP.format(time) + "-" + revision
                + tag.map("-"::concat).orElse("");
        for (int number = 1; ; number++) {
            Optional<SnapshotClaim> claim =
                    tryAcquire(directory.resolve(stem + (number == 1 ? "" : "-" + number) + EXTENSION));
            if (claim.isPresent()) {
                return claim.get();
            }
        }
    }

    /** Claims a name; empty if it is taken. */
    static Optional<SnapshotClaim> tryAcquire(Path file) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(sibling(file, LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (FileAlreadyExistsException claimed) {
            return Optional.empty();
        }
        try {
            channel.lock();
        } catch (IOException unsupported) {
            // Some network file systems have no locks. Creating the file has still reserved the name.
        }
        // Before it was locked, another process may have deleted the lock file as abandoned.
        if (Files.exists(sibling(file, LOCK)) && !Files.exists(file) && !Files.exists(sibling(file, PART))) {
            return Optional.of(new SnapshotClaim(file, channel));
        }
        try (channel) {
            Files.deleteIfExists(sibling(file, LOCK));
        }
        return Optional.empty();
    }

    /** Whether a file is named like a snapshot of this cluster. */
    static boolean isSnapshotOf(String cluster, Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(prefix(cluster)) && name.endsWith(EXTENSION);
    }

    static boolean isSnapshot(Path file) {
        return String.valueOf(file.getFileName()).endsWith(EXTENSION);
    }

    /** Deletes what killed runs have left of their snapshots of this cluster. */
    static void deleteAbandoned(Path directory, String cluster, Instant now) throws IOException {
        String glob = prefix(cluster) + "*" + EXTENSION + "{" + LOCK + "," + PART + "}";
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(directory, glob)) {
            for (Path leftover : leftovers) {
                String name = String.valueOf(leftover.getFileName());
                Path file = directory.resolve(name.substring(0, name.lastIndexOf('.')));
                try {
                    deleteIfAbandoned(file, leftover, now);
                } catch (NoSuchFileException | AccessDeniedException notOurs) {
                    // Its run has just finished, or belongs to another user.
                }
            }
        }
    }

    private static void deleteIfAbandoned(Path file, Path leftover, Instant now) throws IOException {
        try (FileChannel channel = FileChannel.open(sibling(file, LOCK), StandardOpenOption.WRITE)) {
            if (channel.tryLock() != null) {
                deleteUnfinished(file);
            }
        } catch (OverlappingFileLockException heldByThisProcess) {
            // Not abandoned.
        } catch (IOException noLock) {
            if (Files.getLastModifiedTime(leftover).toInstant().isBefore(now.minus(ABANDONED_AFTER))) {
                Files.deleteIfExists(leftover);
            }
        }
    }

    private static void deleteUnfinished(Path file) throws IOException {
        if (Files.exists(sibling(file, PART)) && !Files.exists(file)) {
            Files.deleteIfExists(new SnapshotMetadataFile(file).file());
        }
        Files.deleteIfExists(sibling(file, PART));
        Files.deleteIfExists(sibling(file, LOCK));
    }

    /** The snapshot's final path. */
    Path file() {
        return file;
    }

    /** Where the snapshot is written until it is verified. */
    Path partialFile() {
        return sibling(file, PART);
    }

    /** Creates the partial file, which only its owner can read. */
    FileChannel createPartialFile() throws IOException {
        return FileChannel.open(
                partialFile(),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Gives the partial file its final name, durably. */
    void publish() throws IOException {
        DurableFiles.replace(partialFile(), file);
    }

    /** Releases the name, and deletes the snapshot unless it was published. */
    @Override
    public void close() throws IOException {
        try (lock) {
            deleteUnfinished(file);
        }
    }

    static String prefix(String cluster) {
        return "etcd-" + cluster + "-";
    }

    private static Path sibling(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }
}
