package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.ClusterStates;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClusterStateTest {
    private static final ClusterState WHOLE = ClusterStates.cluster(3, 1);
    private static final long ID = WHOLE.answered().getFirst().status().cluster();

    @Test
    void all_members_are_accounted_for_only_by_a_quorums_list_of_their_own_cluster() {
        ClusterState oneMissing = new ClusterState(WHOLE.reports().subList(0, 2), Map.of());
        ClusterState noQuorum = new ClusterState(
                WHOLE.answered().stream()
                        .<MemberReport>map(member -> ClusterStates.withList(member, List.of()))
                        .toList(),
                Map.of());

        assertThat(WHOLE.hasAllMembersOf(ID)).isTrue();
        assertThat(WHOLE.hasAllMembersOf(ID + 1)).isFalse();
        assertThat(oneMissing.hasAllMembersOf(ID)).isFalse();
        assertThat(noQuorum.hasAllMembersOf(ID)).isFalse();
    }
}
