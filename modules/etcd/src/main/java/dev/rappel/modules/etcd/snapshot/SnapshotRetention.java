package dev.rappel.modules.etcd.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes a cluster's old snapshots. Snapshots of other cluster versions are kept, so that
 * rerunning a downgrade cannot evict the snapshot taken before it.
 */
final class SnapshotRetention {
    /**
     * Orders snapshots by revision rather than by the timestamp in their names, because the clock may have been set
     * back. The file name breaks ties, which occur on an idle cluster.
     */
    private static final Comparator<Path> NEWEST_FIRST = Comparator.comparingLong(
                    (Path f) -> new SnapshotMetadataFile(f).revision())
            .thenComparing(Path::toString)
            .reversed();

    private SnapshotRetention() {}

    /**
     * Deletes all but the newest snapshots.
     *
     * @param taken this run's snapshot, which is always kept
     * @param stem the file name prefix of this cluster's snapshots
     * @param keep how many to keep, including {@code taken}; 0 keeps all
     */
    static void apply(Path taken, String stem, int keep) throws IOException {
        if (keep <= 0) {
            return;
        }
        String version = new SnapshotMetadataFile(taken).clusterVersion();
        List<Path> others;
        try (Stream<Path> found = Files.list(taken.resolveSibling(""))) {
            others = found.filter(f -> !f.equals(taken))
                    .filter(f -> isOf(f, stem, version))
                    .sorted(NEWEST_FIRST)
                    .toList();
        }
        for (Path old : others.subList(Math.min(keep - 1, others.size()), others.size())) {
            Files.deleteIfExists(old);
            Files.deleteIfExists(new SnapshotMetadataFile(old).file());
        }
    }

    private static boolean isOf(Path file, String stem, String version) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(stem + "-")
                && name.endsWith(".db")
                && version.equals(new SnapshotMetadataFile(file).clusterVersion());
    }
}
