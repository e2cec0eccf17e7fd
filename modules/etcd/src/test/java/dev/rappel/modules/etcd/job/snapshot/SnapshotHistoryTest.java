package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of clusters with one ID into one directory, each keeping a single snapshot. */
final class SnapshotHistoryTest {
    private static final String CLUSTER = MemberStatus.hex(ClusterStates.CLUSTER);
    private static final SnapshotHost NORTH = host("n", "10.0.0.1");
    private static final SnapshotHost SOUTH = host("s", "10.9.0.1");

    @TempDir
    Path directory;

    private Instant now = Instant.parse("2026-06-30T00:00:00Z");
    private List<Long> lost = List.of();
    private OtherSnapshots others = OtherSnapshots.NONE;

    private static SnapshotHost host(String machineId, String address) {
        return new SnapshotHost("etcd1", "etcd", new MachineIdentity(machineId, Set.of(address)));
    }

    /** Without hosts, it writes a description as older versions did. */
    private void backUp(long revision, SnapshotHost... hosts) throws IOException {
        now = now.plusSeconds(60);
        SnapshotHistory history = SnapshotHistory.of(StoredSnapshot.list(directory, CLUSTER), List.of(hosts));
        Path file = Files.writeString(directory.resolve("etcd-" + CLUSTER + "-" + now.getEpochSecond() + ".db"), "x");
        StoredSnapshot taken = new StoredSnapshot(
                file, "job", CLUSTER, List.of(hosts), "3.6.0", history.lossesBefore(revision), revision, now);
        new SnapshotMetadataFile(file).write(new SnapshotFile(file, 1, ""), ClusterStates.status(1, 1), taken, false);
        for (StoredSnapshot old : new SnapshotRetention(1, Duration.ZERO, Map.of()).expired(history.own(), taken)) {
            old.delete();
        }
        lost = history.beforeDataLoss(taken).stream()
                .map(StoredSnapshot::revision)
                .toList();
        others = OtherSnapshots.of(history.others());
    }

    private List<Long> revisions() throws IOException {
        return StoredSnapshot.list(directory, CLUSTER).stream()
                .map(StoredSnapshot::revision)
                .sorted()
                .toList();
    }

    @Test
    void sites_prune_only_their_own_snapshots_and_have_lost_no_data() throws Exception {
        backUp(2, NORTH);
        backUp(7, SOUTH);
        backUp(8, SOUTH);
        backUp(3, NORTH);

        assertThat(revisions()).containsExactly(3L, 8L);
        assertThat(lost).isEmpty();
        assertThat(others.describe())
                .contains("1 snapshot with the same cluster ID from other hosts (etcd1 at 10.9.0.1)");
    }

    @ParameterizedTest
    @CsvSource({"1, n, true", "900, n, false", "1, s, false"})
    void another_cluster_id_with_a_lower_revision_on_the_same_hosts_is_a_loss(
            long revision, String machine, boolean isLoss) throws Exception {
        backUp(700, NORTH);
        StoredSnapshot taken = new StoredSnapshot(
                directory.resolve("etcd-9-1.db"),
                "job",
                "9",
                List.of(machine.equals("n") ? NORTH : SOUTH),
                "3.6.0",
                SnapshotHistory.EMPTY.lossesBefore(revision),
                revision,
                now.plusSeconds(60));

        assertThat(SnapshotHistory.lostWithClusterId(StoredSnapshot.listAll(directory), taken)
                        .isPresent())
                .isEqualTo(isLoss);
    }

    @Test
    void one_remaining_host_identifies_the_cluster() throws Exception {
        backUp(2, NORTH, host("a", "10.0.0.2"));
        backUp(3, host("b", "10.0.0.3"), NORTH);

        assertThat(revisions()).containsExactly(3L);
        assertThat(others.describe()).isEmpty();
    }

    @Test
    void the_id_and_the_address_must_be_those_of_one_host() throws Exception {
        backUp(2, NORTH, SOUTH);
        backUp(3, host("n", "10.9.0.1"), host("s", "10.0.0.1"));

        assertThat(revisions()).containsExactly(2L, 3L);
    }

    @Test
    void members_of_other_units_on_the_machine_keep_their_snapshots() throws Exception {
        backUp(2, NORTH);
        backUp(3, new SnapshotHost("etcd1", "etcd-events", NORTH.machine()));

        assertThat(revisions()).containsExactly(2L, 3L);
    }

    @Test
    void a_cluster_that_has_moved_keeps_its_earlier_snapshots_without_a_warning() throws Exception {
        backUp(2, NORTH);
        backUp(3, host("n", "10.0.0.2"));

        assertThat(revisions()).containsExactly(2L, 3L);
        assertThat(lost).isEmpty();
    }

    @Test
    void a_reinstalled_host_has_lost_data_until_the_snapshot_is_deleted() throws Exception {
        SnapshotHost reinstalled = host("new", "10.0.0.1");
        backUp(5, NORTH);
        StoredSnapshot good = StoredSnapshot.list(directory, CLUSTER).getFirst();
        for (long revision : List.of(1, 9, 10)) {
            backUp(revision, reinstalled);
            assertThat(lost).containsExactly(5L);
        }
        assertThat(revisions()).containsExactly(5L, 10L);

        good.delete();
        backUp(11, reinstalled);
        assertThat(lost).isEmpty();
    }

    @Test
    void clones_that_overtake_each_other_go_on_pruning() throws Exception {
        for (int revision = 10; revision < 50; revision += 10) {
            backUp(revision + (revision % 20 == 0 ? 1 : -1), NORTH);
            backUp(revision, host("n", "10.9.0.1"));
        }
        assertThat(revisions()).containsExactly(40L, 41L);
    }

    @Test
    void a_description_of_a_released_version_opens() throws Exception {
        Path file = directory.resolve("etcd-68c286332cd2480e-20261231T135146Z-1.db");
        Files.write(file, new byte[20512]);
        try (InputStream sample = getClass().getResourceAsStream("released.db.json")) {
            Files.copy(sample, new SnapshotMetadataFile(file).file());
        }

        assertThat(SnapshotHistory.of(StoredSnapshot.list(directory, "68c286332cd2480e"), List.of(NORTH))
                        .own())
                .map(StoredSnapshot::file)
                .containsExactly(file);
    }

    @Test
    void a_description_without_hosts_is_the_clusters_own_until_a_second_cluster_appears() throws Exception {
        backUp(1);
        backUp(2, NORTH);
        assertThat(revisions()).containsExactly(2L);

        backUp(4);
        backUp(5, SOUTH);
        backUp(3, NORTH);
        assertThat(revisions()).containsExactly(3L, 4L, 5L);
        assertThat(lost).isEmpty();
        assertThat(others.origins()).containsExactly("etcd1 at 10.9.0.1", "hosts that were not recorded");
    }
}
