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
 * @param generation how often the cluster's revision had been seen to decrease, which means that it lost data
 * @param revision the snapshot contains all writes up to this revision
 */
record StoredSnapshot(
        Path file, String job, String cluster, String clusterVersion, int generation, long revision, Instant time) {
    /** Returns the snapshots of a cluster in a directory, which need not exist. */
    static List<StoredSnapshot> list(Path directory, String cluster) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> SnapshotClaim.isSnapshotOf(cluster, file))
                    .flatMap(file -> new SnapshotMetadataFile(file).stored().stream())
                    .filter(snapshot -> snapshot.cluster.equals(cluster))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Returns the generation of a snapshot at this revision that is taken after these, whatever their jobs. */
    static int generationAfter(List<StoredSnapshot> earlier, long revision) {
        return earlier.stream()
                .mapToInt(old -> old.generation + (old.revision > revision ? 1 : 0))
                .max()
                .orElse(0);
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
