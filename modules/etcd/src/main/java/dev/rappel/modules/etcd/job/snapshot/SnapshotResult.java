package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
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
 * @param beforeDataLoss the locations of the snapshots that are kept because the cluster has lost data since
 */
record SnapshotResult(
        StoredSnapshot stored,
        SnapshotFile content,
        String host,
        boolean tested,
        Optional<RemoteCopy> copy,
        Pruning pruning,
        List<String> beforeDataLoss,
        OtherSnapshots others,
        Notices notices) {
    /** @param failure why the snapshot is not at that location */
    record RemoteCopy(String location, Optional<Failure> failure) {}

    /**
     * @param deleted the locations of the snapshots that were deleted
     * @param failure why the others were not
     */
    record Pruning(List<String> deleted, Optional<Failure> failure) {
        static final Pruning NONE = new Pruning(List.of(), Optional.empty());

        Pruning {
            deleted = List.copyOf(deleted);
        }
    }

    SnapshotResult {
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
                    "before_data_loss", "The snapshots that are not pruned, because the revision has decreased since."),
            Outputs.texts(
                    "warnings",
                    "About lost data, v2 keys, which no snapshot holds, and expired certificates of `auto-tls`."),
            Outputs.integer(
                    "of_other_hosts",
                    "The number of snapshots with this job and cluster ID that are not pruned, because they are from other hosts.")
        };
    }

    /** The fields before the snapshot is taken. */
    static Value.MapValue placeholder() {
        Path none = LocalPaths.of("");
        return new SnapshotResult(
                        new StoredSnapshot(none, "", "", List.of(), "", StoredSnapshot.Losses.NONE, 0, Instant.EPOCH),
                        new SnapshotFile(none, 0, ""),
                        "",
                        false,
                        Optional.empty(),
                        Pruning.NONE,
                        List.of(),
                        OtherSnapshots.NONE,
                        Notices.NONE)
                .fields();
    }

    /** A failed upload or deletion fails the task through its result, which still has the figures for the metrics. */
    Value.MapValue fields() {
        return fields(List.of());
    }

    /** @param unaccepted the hazards that fail the task in the same way */
    Value.MapValue fields(List<Hazard> unaccepted) {
        ResultBuilder result = new ResultBuilder()
                .put("path", stored.file().toString())
                .put("sha256", content.sha256())
                .put("size", content.size())
                .put("revision", stored.revision())
                .put("job", stored.job())
                .put("cluster_id", stored.cluster())
                .put("source", host)
                .put("tested", tested)
                .put("pruned", pruning.deleted)
                .put("remote", copy.map(RemoteCopy::location).orElse(""))
                .put("uploaded", isUploaded())
                .put("before_data_loss", beforeDataLoss)
                .put("warnings", notices.all().stream().map(Notice::text).toList())
                .put("of_other_hosts", others.count());
        if (!unaccepted.isEmpty()) {
            Failure incomplete = Failure.of(
                            Failure.Kind.FAILED,
                            unaccepted.stream().map(Hazard::text).collect(Collectors.joining("; ")))
                    .help(unaccepted.stream().map(Hazard::help).collect(Collectors.joining("\n")));
            fail(result, incomplete, "saved " + describe());
        }
        copy.flatMap(RemoteCopy::failure)
                .ifPresent(failure -> fail(result, failure, stored.file() + " is kept, and nothing was pruned"));
        pruning.failure.ifPresent(failure -> fail(result, failure, "saved " + describe()));
        return result.fields();
    }

    private static void fail(ResultBuilder result, Failure failure, String state) {
        result.put("failed", true)
                .put("msg", failure.getMessage() + "; " + state)
                .put("help", failure.help());
    }

    private boolean isUploaded() {
        return copy.filter(remote -> remote.failure.isEmpty()).isPresent();
    }

    String describe() {
        return "%s (%s, revision %d, verified) from %s"
                        .formatted(stored.file(), QuantityText.size(content.size()), stored.revision(), host)
                + (tested ? "; test restore passed" : "")
                + (isUploaded() ? "; copied to " + copy.orElseThrow().location : "")
                + (pruning.deleted.isEmpty() ? "" : "; deleted " + names(pruning.deleted))
                + others.describe().map("; kept "::concat).orElse("");
    }

    /** Omits the local directory, which the line has named before. */
    static String names(List<String> locations) {
        return locations.stream()
                .map(location -> location.replaceFirst("^/.*/", ""))
                .collect(Collectors.joining(", "));
    }
}
