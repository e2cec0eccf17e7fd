package dev.rappel.modules.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SnapshotMetricsTest {
    @Test
    void a_snapshot_has_figures_only_once_it_is_taken() {
        Path file = Path.of("a.db");
        StoredSnapshot stored = new StoredSnapshot(file, "daily", "9", "3.6.0", 0, 7, Instant.EPOCH);
        SnapshotResult result = new SnapshotResult(
                stored,
                new SnapshotFile(file, 4128, ""),
                "h1",
                false,
                Optional.of(new SnapshotResult.RemoteCopy(
                        "s3:a.db", Optional.of(Failure.of(Failure.Kind.FAILED, "refused")))),
                List.of("b.db"),
                List.of("c.db"));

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
