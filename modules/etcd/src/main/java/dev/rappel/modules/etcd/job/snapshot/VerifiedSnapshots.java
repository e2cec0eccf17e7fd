package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The snapshots that a run has verified, so that it hashes each only once. An entry ends with any change of its file,
 * because the kernel then sets the ctime. Thread-safe.
 */
final class VerifiedSnapshots {
    private final Map<Map<String, Object>, SnapshotFile> byStatus = new ConcurrentHashMap<>();

    static VerifiedSnapshots of(HostAccess host) {
        return host.runScoped("snapshots", VerifiedSnapshots.class, VerifiedSnapshots::new);
    }

    void add(SnapshotFile snapshot) {
        status(snapshot.file()).ifPresent(status -> byStatus.put(status, snapshot));
    }

    /** See {@link SnapshotFile#verified(Path)}. */
    SnapshotFile verify(Path file) throws Failure {
        Optional<SnapshotFile> known = status(file).map(byStatus::get);
        return known.isPresent() ? known.get() : SnapshotFile.verified(file);
    }

    private static Optional<Map<String, Object>> status(Path file) {
        try {
            return Optional.of(Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }
}
