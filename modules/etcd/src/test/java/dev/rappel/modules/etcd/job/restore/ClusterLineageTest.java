package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClusterLineageTest {
    private final MemberToRestore a = host("a", data("c1", Set.of(), 9, "a", "b"));
    private final MemberToRestore b = host("b", data("c1", Set.of(), 9, "a", "b"));

    @Test
    void hosts_of_two_clusters_are_blocked() {
        assertThat(problem(a, b, host("x", data("c2", Set.of(), 3, "x")))).contains("a, b to c1; x to c2");
        assertThat(problem(a, b, host("empty", StoredData.NONE))).isEmpty();
    }

    @Test
    void a_half_finished_restore_is_one_cluster_but_a_finished_one_is_not() {
        MemberToRestore wasEmpty = host("a", data("c2", Set.of(), 9, "a", "b")).restored("t");
        MemberToRestore replaced =
                host("a", data("c2", Set.of("c1"), 9, "a", "b")).restored("t");
        MemberToRestore midway = host("a", data("c2", Set.of(), 9), Map.of("ready", "t", "replacing", "yes"), "");
        MemberToRestore alone = host("a", data("c2", Set.of("c1"), 9, "a")).restored("t");

        assertThat(problem(wasEmpty, b.prepared("t"))).isEmpty();
        assertThat(problem(b, replaced)).isEmpty();
        assertThat(problem(midway, b.prepared("t"))).isEmpty();
        assertThat(problem(alone, b)).contains("several clusters");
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
    void hosts_without_data_leave_the_origin_unknown() {
        assertThat(new ClusterLineage(List.of(host("a", StoredData.NONE))).originOf(snapshotOf("c9")))
                .isEqualTo(ClusterLineage.Origin.UNKNOWN);
    }

    private static String problem(MemberToRestore... hosts) {
        return new ClusterLineage(List.of(hosts))
                .problem()
                .map(ClusterProblem::seen)
                .orElse("");
    }
}
