package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.platform.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a job, as its metadata describes it.
 *
 * @param cluster the cluster ID
 * @param hosts the hosts of the members that answered; empty if an older version has taken it
 * @param revision the snapshot contains all writes up to this revision
 */
record StoredSnapshot(
        Path file,
        String job,
        String cluster,
        List<SnapshotHost> hosts,
        String clusterVersion,
        Losses losses,
        long revision,
        Instant time) {
    /**
     * The decreases of the cluster's revision, which mean that it lost data, up to a snapshot.
     *
     * @param generation how often it had been seen to decrease
     * @param relatedUntil the time of the last {@linkplain SnapshotHistory#related related} snapshot that had been seen
     *     to have a higher revision
     */
    record Losses(int generation, Optional<Instant> relatedUntil) {
        static final Losses NONE = new Losses(0, Optional.empty());

        Losses and(Losses other) {
            return new Losses(
                    Math.max(generation, other.generation),
                    Stream.concat(relatedUntil.stream(), other.relatedUntil.stream())
                            .max(Comparator.naturalOrder()));
        }
    }

    /** Returns the snapshots with a cluster ID in a directory, which need not exist. */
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

    /** Lists the snapshots of all clusters. */
    static List<StoredSnapshot> listAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(SnapshotClaim::isSnapshot)
                    .flatMap(file -> new SnapshotMetadataFile(file).stored().stream())
                    .toList();
        }
    }

    int generation() {
        return losses.generation;
    }

    String name() {
        return String.valueOf(file.getFileName());
    }

    /** Deletes the snapshot and its metadata. Returns false if another run has already deleted it. */
    boolean delete() throws IOException {
        boolean existed = Files.deleteIfExists(file);
        Files.deleteIfExists(new SnapshotMetadataFile(file).file());
        DurableFiles.flushName(file);
        return existed;
    }
}
