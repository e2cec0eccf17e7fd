package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SnapshotMetricsTest {
    @Test
    void a_failure_to_prune_fails_the_task_and_still_reports_the_upload() {
        Path file = Path.of("a.db");
        Value.MapValue fields = new SnapshotResult(
                        new StoredSnapshot(
                                file, "job", "9", List.of(), "", StoredSnapshot.Losses.NONE, 7, Instant.EPOCH),
                        new SnapshotFile(file, 1, ""),
                        "h1",
                        false,
                        Optional.of(new SnapshotResult.RemoteCopy("s3:a.db", Optional.empty())),
                        new SnapshotResult.Pruning(
                                List.of(),
                                Optional.of(Failure.of(Failure.Kind.FAILED, "locked")
                                        .help("turn it off"))),
                        List.of(),
                        OtherSnapshots.NONE,
                        Notices.NONE)
                .fields();

        assertThat(fields.fields())
                .containsEntry("failed", new Value.Bool(true))
                .containsEntry("help", new Value.Text("turn it off"));
        assertThat(SnapshotMetrics.of(fields))
                .map(sample -> sample.gauge().name() + " " + sample.value())
                .contains("rappel_etcd_snapshot_uploaded 1");
    }

    @Test
    void a_snapshot_has_figures_only_once_it_is_taken() {
        Path file = Path.of("a.db");
        StoredSnapshot stored = new StoredSnapshot(
                file, "daily", "9", List.of(), "3.6.0", StoredSnapshot.Losses.NONE, 7, Instant.EPOCH);
        SnapshotResult result = new SnapshotResult(
                stored,
                new SnapshotFile(file, 4128, ""),
                "h1",
                false,
                Optional.of(new SnapshotResult.RemoteCopy(
                        "s3:a.db", Optional.of(Failure.of(Failure.Kind.FAILED, "refused")))),
                new SnapshotResult.Pruning(List.of("b.db"), Optional.empty()),
                List.of("c.db"),
                OtherSnapshots.NONE,
                Notices.NONE);

        assertThat(SnapshotMetrics.of(result.fields()))
                .map(sample -> sample.gauge().name() + sample.labels() + " " + sample.value())
                .containsExactly(
                        "rappel_etcd_snapshot_size_bytes{backup_job=daily} 4128",
                        "rappel_etcd_snapshot_revision{backup_job=daily} 7",
                        "rappel_etcd_snapshot_tested{backup_job=daily} 0",
                        "rappel_etcd_snapshot_pruned{backup_job=daily} 1",
                        "rappel_etcd_snapshot_uploaded{backup_job=daily} 0",
                        "rappel_etcd_snapshot_before_data_loss{backup_job=daily} 1");
        assertThat(SnapshotMetrics.of(SnapshotResult.placeholder())).isEmpty();
    }
}
