package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StrayMembersTest {
    private static final long CLUSTER = 99;
    private static final List<ListedMember> THREE = List.of(listed(1), listed(2), listed(3));

    @Test
    void a_single_member_at_a_voters_address_is_a_stray_whatever_its_cluster_id() {
        for (long cluster : List.of(CLUSTER, 7L)) {
            ClusterState state =
                    state(answer(1, cluster, List.of(listed(1))), answer(2, CLUSTER, THREE), answer(3, CLUSTER, THREE));

            assertThat(StrayMembers.in(state)).isEqualTo(Map.of("h1", listed(1)));
            assertThat(StrayMembers.ignoring(state).answered())
                    .extracting(MemberReport::host)
                    .containsExactly("h2", "h3");
        }
    }

    @Test
    void without_a_quorum_of_the_others_it_may_be_the_survivor() {
        assertThat(StrayMembers.in(state(answer(1, CLUSTER, List.of(listed(1))), answer(2, CLUSTER, THREE))))
                .isEmpty();
    }

    @Test
    void a_cluster_at_another_address_is_no_stray() {
        assertThat(StrayMembers.in(
                        state(answer(4, 7, List.of(listed(4))), answer(2, CLUSTER, THREE), answer(3, CLUSTER, THREE))))
                .isEmpty();
    }

    private static ClusterState state(MemberReport... reports) {
        return new ClusterState(List.of(reports), Map.of());
    }

    private static ListedMember listed(long id) {
        return new ListedMember(id, "m" + id, List.of("https://10.0.0." + id + ":2380"), List.of(), false);
    }

    private static MemberReport answer(long id, long cluster, List<ListedMember> members) {
        MemberStatus status = StatusBuilder.member(id)
                .cluster(cluster)
                .leader(members.getLast().id())
                .revision(5)
                .build();
        return new MemberReport.Answered("h" + id, status, "3.6.0", members, List.of(), Optional.empty());
    }
}
