package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The figures of a snapshot that {@code --metrics} exports. */
final class SnapshotMetrics {
    private static final Gauge SIZE = new Gauge("rappel_etcd_snapshot_size_bytes", "The size of the new snapshot.");
    private static final Gauge REVISION =
            new Gauge("rappel_etcd_snapshot_revision", "The revision of the new snapshot.");
    private static final Gauge TESTED =
            new Gauge("rappel_etcd_snapshot_tested", "Whether the new snapshot has passed a test restore.");
    private static final Gauge PRUNED =
            new Gauge("rappel_etcd_snapshot_pruned", "The number of older snapshots that the run has deleted.");

    private static final Gauge UPLOADED =
            new Gauge("rappel_etcd_snapshot_uploaded", "Whether the new snapshot has been read back from the remote.");
    private static final Gauge BEFORE_DATA_LOSS = new Gauge(
            "rappel_etcd_snapshot_before_data_loss",
            "The number of snapshots that are kept because the cluster's revision has decreased since.");

    private SnapshotMetrics() {}

    /** Returns no samples unless a snapshot was taken. */
    static List<Gauge.Sample> of(Value.MapValue result) {
        Map<String, Value> fields = result.fields();
        if (!(fields.get("path") instanceof Value.Text(String path)
                && !path.isEmpty()
                && fields.get("job") instanceof Value.Text(String job)
                && fields.get("pruned") instanceof Value.ListValue(var pruned))) {
            return List.of();
        }
        Map<String, String> labels = Map.of("backup_job", job);
        return Stream.of(
                        SIZE.of(fields.get("size"), labels),
                        REVISION.of(fields.get("revision"), labels),
                        TESTED.of(fields.get("tested"), labels),
                        Stream.of(PRUNED.sample(pruned.size(), labels)),
                        UPLOADED.of(fields.get("uploaded"), labels)
                                .filter(_ -> !new Value.Text("").equals(fields.get("remote"))),
                        Stream.of(BEFORE_DATA_LOSS.sample(
                                fields.get("before_data_loss") instanceof Value.ListValue(var kept) ? kept.size() : 0,
                                labels)))
                .flatMap(samples -> samples)
                .toList();
    }
}
