package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.job.snapshot.SnapshotRetention.Period;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Which snapshots in a directory a new one at revision 300 replaces. */
final class SnapshotRetentionTest {
    private static final Instant NOW = Instant.parse("2026-06-30T00:00:00Z");

    @TempDir
    Path directory;

    private Path snapshot(int daysOld, long revision) throws IOException {
        return snapshot(daysOld, revision, _ -> {});
    }

    private Path snapshot(int daysOld, long revision, Consumer<ObjectNode> edit) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd-9-" + daysOld + "-" + revision + ".db"), "data");
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("file", file.getFileName().toString())
                .put("time", NOW.minus(Duration.ofDays(daysOld)).toString())
                .put("job", "hourly")
                .put("size", 4)
                .put("revision", revision)
                .put("cluster", "9")
                .put("cluster_version", "3.6.0");
        edit.accept(json);
        Files.writeString(new SnapshotMetadataFile(file).file(), json.toString());
        return file;
    }

    private List<Path> expired(int keep, int maxDays) throws IOException {
        return expired(new SnapshotRetention(keep, Duration.ofDays(maxDays), Map.of()));
    }

    private List<Path> expired(SnapshotRetention retention) throws IOException {
        List<StoredSnapshot> earlier = StoredSnapshot.list(directory, "9");
        StoredSnapshot taken = new StoredSnapshot(
                directory,
                "hourly",
                "9",
                List.of(),
                "3.6.0",
                SnapshotHistory.of(earlier, List.of()).lossesBefore(300),
                300,
                NOW);
        return retention.expired(earlier, taken).stream()
                .map(StoredSnapshot::file)
                .toList();
    }

    @Test
    void the_snapshots_before_a_loss_outlast_every_limit_after_the_revision_has_passed_them() throws Exception {
        snapshot(99, 5);
        snapshot(98, 6);
        snapshot(97, 1, json -> json.put("generation", 1));
        snapshot(96, 2, json -> json.put("generation", 1));
        Path recent = snapshot(0, 1, json -> json.put("generation", 2));

        assertThat(expired(1, 1)).containsExactly(recent);
    }

    @Test
    void a_loss_that_only_another_job_has_seen_counts() throws Exception {
        snapshot(9, 5);
        snapshot(8, 301, json -> json.put("job", "daily"));

        assertThat(expired(1, 1)).isEmpty();
    }

    @Test
    void the_last_of_each_period_is_kept_whatever_the_count_and_the_age() throws Exception {
        // NOW is a Tuesday.
        Path monday = snapshot(1, 200);
        Path mondayEarlier = snapshot(1, 190);
        Path sunday = snapshot(2, 180);
        Path saturday = snapshot(3, 170);
        Path lastMonth = snapshot(30, 160);
        Path lastYear = snapshot(365, 150);

        assertThat(expired(new SnapshotRetention(0, Duration.ZERO, Map.of(Period.DAY, 3))))
                .containsExactly(lastYear, lastMonth, saturday, mondayEarlier);
        assertThat(expired(new SnapshotRetention(1, Duration.ofHours(1), Map.of(Period.WEEK, 3))))
                .containsExactly(lastYear, saturday, mondayEarlier, monday);
        assertThat(expired(new SnapshotRetention(3, Duration.ZERO, Map.of(Period.HOUR, 2))))
                .containsExactly(lastYear, lastMonth, saturday, sunday);
    }

    @Test
    void periods_without_a_count_also_keep_everything_within_the_age() throws Exception {
        snapshot(0, 210);
        snapshot(1, 200);
        snapshot(1, 190);
        snapshot(3, 180);
        Path earlierThatDay = snapshot(3, 170);
        SnapshotRetention retention = new SnapshotRetention(0, Duration.ofDays(2), Map.of(Period.DAY, 7));

        assertThat(expired(retention)).containsExactly(earlierThatDay);
        assertThat(retention.describe()).contains("the last of each of 7 days, and all of the last 2d");
    }

    @Test
    void the_count_keeps_the_newest_data_even_if_the_clock_was_set_back() throws Exception {
        Path old = snapshot(-200, 100);
        Path newer = snapshot(1, 200);
        Path idle = snapshot(-1, 300);
        assertThat(expired(0, 0)).isEmpty();
        assertThat(expired(4, 0)).isEmpty();
        assertThat(expired(3, 0)).containsExactly(old);
        assertThat(expired(1, 0)).containsExactly(old, newer, idle);
    }

    @Test
    void either_limit_deletes_and_only_the_age_applies_to_other_versions() throws Exception {
        Path beforeDowngrade = snapshot(9, 50, json -> json.put("cluster_version", "3.7.0"));
        Path old = snapshot(8, 100);
        Path newer = snapshot(1, 200);
        assertThat(expired(1, 0)).containsExactly(old, newer);
        assertThat(expired(0, 10)).isEmpty();
        assertThat(expired(30, 7)).containsExactly(beforeDowngrade, old);
    }

    @Test
    void a_snapshot_with_data_that_the_cluster_has_lost_is_neither_deleted_nor_counted() throws Exception {
        snapshot(99, 301);
        snapshot(1, 200);
        assertThat(expired(2, 7)).isEmpty();
    }

    @Test
    void nothing_is_deleted_without_proof_that_it_belongs_to_the_job_and_cluster() throws Exception {
        snapshot(99, 1, json -> json.remove("job"));
        snapshot(99, 2, json -> json.put("job", "daily"));
        snapshot(99, 3, json -> json.put("cluster", "a"));
        snapshot(99, 4, json -> json.put("file", "renamed.db"));
        snapshot(99, 5, json -> json.remove("time"));
        snapshot(99, 6, json -> json.remove("revision"));
        Files.delete(new SnapshotMetadataFile(snapshot(99, 7)).file());
        Files.writeString(new SnapshotMetadataFile(snapshot(99, 8)).file(), "{");
        Path link = snapshot(99, 9);
        Files.move(link, directory.resolve("kept"));
        Files.createSymbolicLink(link, Path.of("kept"));
        assertThat(expired(1, 1)).isEmpty();
    }

    @Test
    void a_snapshot_without_a_job_belongs_to_no_job() throws Exception {
        snapshot(99, 1, json -> json.remove("job"));
        snapshot(99, 2, json -> json.put("job", ""));
        assertThat(StoredSnapshot.list(directory, "9")).isEmpty();
    }

    @Test
    void a_truncated_snapshot_does_not_displace_an_intact_one() throws Exception {
        snapshot(2, 100);
        Files.writeString(snapshot(1, 200), "da");
        assertThat(expired(2, 0)).isEmpty();
    }

    @Test
    void the_metadata_is_deleted_with_its_snapshot() throws Exception {
        snapshot(1, 100);
        StoredSnapshot stored = StoredSnapshot.list(directory, "9").getFirst();
        assertThat(stored.delete()).isTrue();
        assertThat(stored.delete()).isFalse();
        assertThat(directory).isEmptyDirectory();
    }
}
