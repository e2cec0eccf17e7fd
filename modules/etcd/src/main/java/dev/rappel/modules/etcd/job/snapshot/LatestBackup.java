package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.MachineIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The snapshot with the highest revision among those that the jobs have taken of a cluster. */
public record LatestBackup(Path file, long revision) {
    /** @param machines those of the cluster's hosts, because two clusters can have one ID */
    public static Optional<LatestBackup> in(Path directory, String cluster, List<MachineIdentity> machines) {
        try {
            return StoredSnapshot.list(directory, cluster).stream()
                    .filter(snapshot -> snapshot.hosts().stream()
                            .anyMatch(host -> machines.stream().anyMatch(host.machine()::mayBe)))
                    .max(Comparator.comparingLong(StoredSnapshot::revision))
                    .map(snapshot -> new LatestBackup(snapshot.file(), snapshot.revision()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
