package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClusterLineageTest {
    private final MemberToRestore a = host("a", data("c1", Set.of(), 9, "a", "b"));
    private final MemberToRestore b = host("b", data("c1", Set.of(), 9, "a", "b"));

    @Test
    void hosts_of_two_clusters_are_blocked_whatever_is_accepted() {
        assertThat(problem("c1", Optional.of("c1"), a, b, host("x", data("c2", Set.of(), 3, "x"))))
                .contains("a, b to c1; x to c2");
        assertThat(problem("c1", Optional.empty(), a, b, host("empty", StoredData.NONE)))
                .isEmpty();
    }

    @Test
    void a_half_finished_restore_is_one_cluster_but_a_finished_one_is_not() {
        MemberToRestore wasEmpty = host("a", data("c2", Set.of(), 9, "a", "b")).restored("t");
        MemberToRestore replaced =
                host("a", data("c2", Set.of("c1"), 9, "a", "b")).restored("t");
        MemberToRestore midway = host("a", data("c2", Set.of(), 9), Map.of("ready", "t", "replacing", "yes"), "");
        MemberToRestore alone = host("a", data("c2", Set.of("c1"), 9, "a")).restored("t");

        assertThat(problem("c1", Optional.empty(), wasEmpty, b.prepared("t"))).isEmpty();
        assertThat(problem("c1", Optional.empty(), b, replaced)).isEmpty();
        assertThat(problem("c1", Optional.empty(), midway, b.prepared("t"))).isEmpty();
        assertThat(problem("c1", Optional.empty(), alone, b)).contains("several clusters");
    }

    @Test
    void a_finished_restore_beside_the_old_data_is_a_split_but_a_half_finished_one_is_not() {
        MemberToRestore alone = host("a", data("c2", Set.of("c1"), 9, "a")).restored("t");
        MemberToRestore waiting =
                host("a", data("c2", Set.of("c1"), 9, "a", "b")).restored("t");
        List<QuorumProbe> probes = List.of(
                new QuorumProbe("a", QuorumProbe.Finding.SERVES, ""),
                new QuorumProbe("b", QuorumProbe.Finding.LOST, ""));

        assertThat(new ClusterLineage(List.of(b, alone))
                        .split(probes)
                        .orElseThrow()
                        .seen())
                .contains("c2 on a (takes writes) was restored from cluster c1 on b (stopped, takes no writes)");
        assertThat(new ClusterLineage(List.of(b, waiting)).split(probes)).isEmpty();
    }

    @Test
    void a_snapshot_of_another_cluster_needs_its_id() {
        assertThat(problem("c9", Optional.empty(), a, b)).contains("from cluster c9");
        assertThat(problem("c9", Optional.of("c8"), a, b)).contains("from cluster c9");
        assertThat(problem("c9", Optional.of("c9"), a, b)).isEmpty();
        assertThat(problem("c9", Optional.empty(), host("a", data("c1", Set.of("c9"), 9))))
                .isEmpty();
    }

    @Test
    void hosts_without_data_leave_the_origin_unknown() {
        assertThat(new ClusterLineage(List.of(host("a", StoredData.NONE))).originOf(snapshotOf("c9")))
                .isEqualTo(ClusterLineage.Origin.UNKNOWN);
    }

    private static String problem(String origin, Optional<String> accepted, MemberToRestore... hosts) {
        return new ClusterLineage(List.of(hosts))
                .problem(snapshotOf(origin), accepted)
                .map(ClusterProblem::seen)
                .orElse("");
    }
}
