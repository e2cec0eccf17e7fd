package dev.rappel.modules.etcd.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot of a job, as its metadata describes it.
 *
 * @param cluster the cluster ID
 * @param revision the snapshot contains all writes up to this revision
 */
record StoredSnapshot(Path file, String job, String cluster, String clusterVersion, long revision, Instant time) {
    /** Returns the snapshots of one job and cluster in a directory, which need not exist. */
    static List<StoredSnapshot> list(Path directory, String job, String cluster) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> SnapshotClaim.isSnapshotOf(cluster, file))
                    .flatMap(file -> new SnapshotMetadataFile(file).stored().stream())
                    .filter(snapshot -> snapshot.job.equals(job) && snapshot.cluster.equals(cluster))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    String name() {
        return String.valueOf(file.getFileName());
    }

    /** Deletes the snapshot and its metadata. Returns false if another run has already deleted it. */
    boolean delete() throws IOException {
        boolean existed = Files.deleteIfExists(file);
        Files.deleteIfExists(new SnapshotMetadataFile(file).file());
        return existed;
    }
}
