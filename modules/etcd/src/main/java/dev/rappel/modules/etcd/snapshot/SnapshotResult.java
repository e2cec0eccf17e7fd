package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.text.Failure;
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
 * @param copy empty without a remote
 * @param pruned the locations of the snapshots that were deleted
 * @param beforeDataLoss the locations of the snapshots that are kept because the cluster has lost data since
 */
record SnapshotResult(
        StoredSnapshot stored,
        SnapshotFile content,
        String host,
        boolean tested,
        Optional<RemoteCopy> copy,
        List<String> pruned,
        List<String> beforeDataLoss) {
    /** @param failure why the snapshot is not at that location */
    record RemoteCopy(String location, Optional<Failure> failure) {}

    SnapshotResult {
        pruned = List.copyOf(pruned);
        beforeDataLoss = List.copyOf(beforeDataLoss);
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
            Outputs.texts("pruned", "The paths of the snapshots that were deleted."),
            Outputs.text("remote", "Its location on the remote; empty without one."),
            Outputs.bool("uploaded", "Whether the remote copy has been read back."),
            Outputs.texts(
                    "before_data_loss", "The snapshots that are not pruned, because the revision has decreased since.")
        };
    }

    /** The fields before the snapshot is taken. */
    static Value.MapValue placeholder() {
        Path none = Path.of("");
        return new SnapshotResult(
                        new StoredSnapshot(none, "", "", "", 0, 0, Instant.EPOCH),
                        new SnapshotFile(none, 0, ""),
                        "",
                        false,
                        Optional.empty(),
                        List.of(),
                        List.of())
                .fields();
    }

    /** A failed upload fails the task through its result, which still has the figures for the metrics. */
    Value.MapValue fields() {
        ResultBuilder result = new ResultBuilder()
                .put("path", stored.file().toString())
                .put("sha256", content.sha256())
                .put("size", content.size())
                .put("revision", stored.revision())
                .put("job", stored.job())
                .put("cluster_id", stored.cluster())
                .put("source", host)
                .put("tested", tested)
                .put("pruned", pruned)
                .put("remote", copy.map(RemoteCopy::location).orElse(""))
                .put("uploaded", isUploaded())
                .put("before_data_loss", beforeDataLoss);
        copy.flatMap(RemoteCopy::failure)
                .ifPresent(failure -> result.put("failed", true)
                        .put(
                                "msg",
                                "%s; %s is kept, and nothing was pruned; %s"
                                        .formatted(failure.getMessage(), stored.file(), failure.help())));
        return result.fields();
    }

    private boolean isUploaded() {
        return copy.filter(remote -> remote.failure.isEmpty()).isPresent();
    }

    String describe() {
        return "%s (%s, revision %d, verified) from %s"
                        .formatted(stored.file(), QuantityText.size(content.size()), stored.revision(), host)
                + (tested ? "; test restore passed" : "")
                + (isUploaded() ? "; copied to " + copy.orElseThrow().location : "")
                + (pruned.isEmpty() ? "" : "; deleted " + names(pruned))
                + (beforeDataLoss.isEmpty()
                        ? ""
                        : "; warning: the cluster's revision has decreased, so it has lost data; kept until you delete it: "
                                + names(beforeDataLoss));
    }

    /** Omits the local directory, which the line has named before. */
    static String names(List<String> locations) {
        return locations.stream()
                .map(location -> location.replaceFirst("^/.*/", ""))
                .collect(Collectors.joining(", "));
    }
}
