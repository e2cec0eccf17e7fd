package dev.rappel.modules.etcd.restore;

import static dev.rappel.modules.etcd.restore.RestoreFixtures.NOW;
import static dev.rappel.modules.etcd.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RevisionBumpTest {
    @Test
    void every_restore_ends_above_the_highest_revision_of_any_member() {
        assertThat(cluster(at("a", 90), at("b", 50)).bumpRevision()).isEqualTo(1_000_000_000);
        assertThat(cluster(at("a", 90), at("b", 1_000_000_047)).bumpRevision()).isEqualTo(2_000_000_000);
        assertThat(cluster(at("a", 999_999_999)).bumpRevision()).isEqualTo(2_000_000_000);
    }

    @Test
    void without_data_the_clock_decides() {
        assertThat(7 + cluster(host("a", StoredData.NONE)).bumpRevision()).isEqualTo(NOW.toEpochMilli() * 1000);
    }

    @Test
    void a_half_finished_restore_keeps_its_bump() {
        String token = cluster(at("a", 90), at("b", 90)).token().text();
        MemberToRestore replaced = host(
                "a",
                data("c2", Set.of(), 3_000_000_007L),
                Map.of("bumps", "yes", "live", token, "live_bump", "3000000000"),
                "");

        assertThat(cluster(replaced, at("b", 90)).bumpRevision()).isEqualTo(3_000_000_000L);
    }

    private static MemberToRestore at(String name, long revision) {
        return host(name, data("c1", Set.of(), revision));
    }

    private static RestoredCluster cluster(MemberToRestore... hosts) {
        return RestoredCluster.of(snapshotOf("c1"), List.of(hosts), false, false, NOW);
    }
}
