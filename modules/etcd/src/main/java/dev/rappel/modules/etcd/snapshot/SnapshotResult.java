package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What {@code etcd.snapshot} has done.
 *
 * @param host the host of the member that the snapshot was taken from
 * @param tested whether it has passed a test restore
 * @param pruned the snapshots that were deleted
 * @param ahead the job's snapshot with the highest revision, if that is above the new one's
 */
record SnapshotResult(
        StoredSnapshot stored,
        SnapshotFile content,
        String host,
        boolean tested,
        List<StoredSnapshot> pruned,
        Optional<StoredSnapshot> ahead) {
    SnapshotResult {
        pruned = List.copyOf(pruned);
    }

    static DeclaredOutput[] outputs() {
        return new DeclaredOutput[] {
            Outputs.text("path", "The path of the snapshot file."),
            Outputs.text("sha256", "The SHA-256 of the database in the file."),
            Outputs.integer("size", "The file size in bytes."),
            Outputs.integer("revision", "The snapshot contains all writes up to this revision."),
            Outputs.text("job", "The job that the snapshot belongs to."),
            Outputs.text("cluster_id", "The ID of the cluster."),
            Outputs.text("source", "The host of the member that the snapshot was taken from."),
            Outputs.bool("tested", "Whether the snapshot has passed a test restore."),
            Outputs.texts("pruned", "The paths of the snapshots that were deleted.")
        };
    }

    /** The fields before the snapshot is taken. */
    static Value.MapValue placeholder() {
        Path none = Path.of("");
        return new SnapshotResult(
                        new StoredSnapshot(none, "", "", "", 0, Instant.EPOCH),
                        new SnapshotFile(none, 0, ""),
                        "",
                        false,
                        List.of(),
                        Optional.empty())
                .fields();
    }

    Value.MapValue fields() {
        return new ResultBuilder()
                .put("path", stored.file().toString())
                .put("sha256", content.sha256())
                .put("size", content.size())
                .put("revision", stored.revision())
                .put("job", stored.job())
                .put("cluster_id", stored.cluster())
                .put("source", host)
                .put("tested", tested)
                .put("pruned", pruned.stream().map(old -> old.file().toString()).toList())
                .fields();
    }

    String describe() {
        return "%s (%s, revision %d, verified) from %s"
                        .formatted(stored.file(), QuantityText.size(content.size()), stored.revision(), host)
                + (tested ? "; test restore passed" : "")
                + (pruned.isEmpty() ? "" : "; deleted " + names(pruned))
                + ahead.map(old -> "; warning: the cluster's revision has decreased since " + old.name() + " was taken")
                        .orElse("");
    }

    static String names(List<StoredSnapshot> snapshots) {
        return snapshots.stream().map(StoredSnapshot::name).collect(Collectors.joining(", "));
    }
}
