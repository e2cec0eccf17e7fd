package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.Hazard;
import dev.rappel.modules.etcd.access.database.LogPosition;
import dev.rappel.modules.etcd.access.database.WalEntry;
import dev.rappel.modules.etcd.access.database.WalTail;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The snapshot is of the cluster c1, at revision 7 and log index 20. */
final class SurvivorTest {
    private static final SnapshotSummary SNAPSHOT = snapshotOf("c1");
    private static final long BUMP = 1_000_000;

    @Test
    void a_higher_revision_or_a_later_write_in_the_wal_is_newer() {
        assertThat(survivor("a", 8, 2, 21, 0).isNewerThan(SNAPSHOT)).isTrue();
        assertThat(survivor("a", 7, 2, 21, 1).isNewerThan(SNAPSHOT)).isTrue();
    }

    @Test
    void an_equal_revision_or_pending_writes_that_the_snapshot_has_are_not() {
        assertThat(survivor("a", 7, 2, 25, 0).isNewerThan(SNAPSHOT)).isFalse();
        assertThat(survivor("a", 5, 2, 20, 2).isNewerThan(SNAPSHOT)).isFalse();
        assertThat(survivor("a", 7, 2, 20, 1).isNewerThan(SNAPSHOT))
                .as("a write that has changed nothing")
                .isFalse();
    }

    @Test
    void a_bump_alone_is_not_newer() {
        assertThat(restored(7, 0).isNewerThan(SNAPSHOT)).isFalse();
        assertThat(restored(7, 1).isNewerThan(SNAPSHOT)).as("written since").isTrue();
        assertThat(restored(9, 0).isNewerThan(SNAPSHOT))
                .as("from a later snapshot")
                .isTrue();
        assertThat(restored(3, 0).isNewerThan(SNAPSHOT))
                .as("from an earlier one")
                .isFalse();
        assertThat(restored(3, 1).isNewerThan(SNAPSHOT)).as("and written since").isTrue();
    }

    @Test
    void between_survivors_the_log_decides() {
        Survivor applied = survivor("a", 9, 2, 22, 0);
        Survivor logged = survivor("b", 7, 2, 22, 2);
        assertThat(applied.isNewerThan(logged.asSnapshot())).isFalse();
        assertThat(logged.isNewerThan(applied.asSnapshot())).isFalse();

        Survivor deposed = survivor("a", 7, 2, 30, 5);
        Survivor follower = survivor("b", 9, 3, 23, 0);
        assertThat(Survivor.newest(List.of(deposed, follower))).contains(follower);
        assertThat(follower.isNewerThan(deposed.asSnapshot())).isTrue();
        assertThat(deposed.isNewerThan(follower.asSnapshot())).isFalse();
    }

    @Test
    void an_emptied_cluster_with_many_elections_is_not_the_newest() {
        Survivor original = survivor("a", 900, 2, 950, 0);
        assertThat(Survivor.newest(List.of(original, survivor("b", 3, 40, 50, 0))))
                .contains(original);
    }

    @Test
    void the_hazard_names_the_input_that_restores_the_newest() {
        NewerData newer = new NewerData(
                new RestoreSource(SNAPSHOT, Optional.empty(), Optional.empty()), new ClusterLineage(List.of()));

        Hazard hazard = newer.onSurvivors(List.of(survivor("a", 8, 2, 21, 0), survivor("b", 8, 2, 23, 2)))
                .orElseThrow();

        assertOpenUntilAccepted(List.of(hazard), "etcd-restore-newer-data");
        assertThat(hazard.text()).contains("revision 8, plus 2 writes in its WAL", "the snapshot at revision 7");
        assertThat(hazard.remedy()).contains("-e etcd_snapshot_from=b", "may need no restore");
        assertThat(newer.onSurvivors(List.of())).isEmpty();
    }

    /** Its log ends with a write. */
    private static Survivor survivor(String name, long revision, long term, long index, int pending) {
        return of(host(name, data("c1", Set.of(), revision, "a", "b", "c")), new LogPosition(term, index), pending);
    }

    private static Survivor restored(long from, long writes) {
        Map<String, String> state =
                Map.of("live", "t", "live_bump", Long.toString(BUMP), "live_revision", Long.toString(from + BUMP));
        return of(host("a", data("c2", Set.of("c1"), from + BUMP + writes, "a"), state, ""), new LogPosition(2, 5), 0);
    }

    private static Survivor of(MemberToRestore member, LogPosition end, int pending) {
        WalEntry write = new WalEntry(end, WalEntry.Kind.KEYS, ByteString.EMPTY);
        return new Survivor(
                member,
                member.data().backend().orElseThrow(),
                4096,
                new WalTail(end, Optional.of(end), Collections.nCopies(pending, write)));
    }
}
