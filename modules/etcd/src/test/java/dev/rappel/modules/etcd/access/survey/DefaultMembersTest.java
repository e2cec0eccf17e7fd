package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DefaultMembersTest {
    private static final MemberReport REAL = single("h1", 1, "http://10.0.0.1:2380", 1);

    @Test
    void an_empty_default_member_is_a_host_without_a_member() {
        ClusterState state = ignoringEmpty(REAL, single("h2", 2, "http://localhost:2380", 1));
        assertThat(state.unresponsive()).extracting(MemberReport::host).containsExactly("h2");
        assertThat(ClusterHealthCheck.findings(state)).isEqualTo(ClusterHealthCheck.nonMemberHosts(state));
    }

    @Test
    void one_that_was_written_to_stays_another_cluster() {
        ClusterState state = ignoringEmpty(REAL, single("h2", 2, "http://localhost:2380", 2));
        assertThat(ClusterProblem.help(ClusterHealthCheck.findings(state))).contains("stop that one", "etcd_remove=h2");
    }

    @Test
    void other_single_members_are_left_alone() {
        assertThat(ignoringEmpty(single("h2", 2, "http://localhost:2380", 1)).unresponsive())
                .isEmpty();
        assertThat(ignoringEmpty(REAL, single("h2", 2, "http://10.0.0.2:2380", 1))
                        .unresponsive())
                .isEmpty();
    }

    private static ClusterState ignoringEmpty(MemberReport... reports) {
        return DefaultMembers.ignoringEmpty(new ClusterState(List.of(reports), Map.of()));
    }

    private static MemberReport single(String host, long id, String peerUrl, long revision) {
        return new MemberReport.Answered(
                host,
                StatusBuilder.member(id)
                        .cluster(id)
                        .leader(id)
                        .revision(revision)
                        .build(),
                "3.6.0",
                List.of(new ListedMember(id, host, List.of(peerUrl), List.of(), false)),
                List.of(),
                Optional.empty());
    }
}
