package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.NOW;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RevisionBumpTest {
    @Test
    void a_restore_from_a_survivor_with_old_data_ends_above_the_previous_restore() {
        long first = revisionAfter(0, at("a", 100));
        assertThat(revisionAfter(60, at("b", 100))).isGreaterThan(first + 1_000_000);
        // The member bootstrapped empty and took one write.
        assertThat(revisionAfter(60, at("a", 2))).isGreaterThan(first + 1_000_000);

        long second = revisionAfter(60, at("a", first + 50));
        assertThat(second).isGreaterThan(first + 1_000_000);
        assertThat(revisionAfter(120, at("b", 100))).isGreaterThan(second + 1_000_000);
    }

    @Test
    void a_member_that_is_ahead_of_the_clock_decides() {
        long ahead = revisionAfter(3600, at("a", 100));
        assertThat(revisionAfter(0, at("a", 90), at("b", ahead))).isGreaterThan(ahead + RevisionBump.STEP / 2);
    }

    private static long revisionAfter(int seconds, MemberToRestore... hosts) {
        return 7
                + RestoredCluster.of(snapshotOf("c1"), List.of(hosts), false, false, NOW.plusSeconds(seconds))
                        .bumpRevision();
    }

    @Test
    void without_data_the_clock_decides() {
        assertThat(7 + cluster(host("a", StoredData.NONE)).bumpRevision()).isEqualTo(NOW.toEpochMilli() * 20);
    }

    @Test
    void revisions_keep_14_digits_for_a_century() {
        RestoredCluster late = RestoredCluster.of(
                snapshotOf("c1"), List.of(at("a", 100)), false, false, NOW.plus(Duration.ofDays(36_500)));
        assertThat(late.firstRevision()).isLessThan(100_000_000_000_000L);
    }

    @Test
    void a_cluster_with_longer_revisions_keeps_counting_microseconds() {
        long micros = NOW.toEpochMilli() * 1000;
        assertThat(revisionAfter(0, at("a", 100), at("b", micros - 5_000_000_000L)))
                .isEqualTo(micros);
        assertThat(RevisionBump.of(snapshotOf("c1"), RevisionBump.LUA_LIMIT, NOW) + 7)
                .isEqualTo(micros);
    }

    @Test
    void a_requested_bump_overrides_the_clock_but_needs_a_tool_that_bumps() {
        assertThat(cluster(at("a", 90)).withRequestedBump(Optional.of(500L)).bumpRevision())
                .isEqualTo(500);
        assertThat(cluster(at("a", 90)).withRequestedBump(Optional.of(0L)).bumpRevision())
                .isZero();

        RestoredCluster old = cluster(host("a", data("c1", Set.of(), 90), Map.of(), ""));
        assertThat(old.problems()).isEmpty();
        assertThat(old.withRequestedBump(Optional.of(500L)).problems())
                .extracting(ClusterProblem::seen)
                .containsExactly("its restore tool cannot bump the revision");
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
        assertThat(cluster(replaced, at("b", 90))
                        .withRequestedBump(Optional.of(5L))
                        .bumpRevision())
                .isEqualTo(3_000_000_000L);
    }

    private static MemberToRestore at(String name, long revision) {
        return host(name, data("c1", Set.of(), revision));
    }

    private static RestoredCluster cluster(MemberToRestore... hosts) {
        return RestoredCluster.of(snapshotOf("c1"), List.of(hosts), false, false, NOW);
    }
}
