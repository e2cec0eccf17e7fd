package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GuardedMemberTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
    # member, cluster, revision, learner, rejoined, lost
    1, 7, 50, false, false, false
    1, 7, 49, false, false, true
    1, 7, 49, true,  false, false
    1, 8, 90, false, false, true
    2, 7, 90, false, false, true
    2, 7, 90, false, true,  false
    2, 7, 49, false, true,  true
    2, 8, 90, true,  true,  true
    """)
    void a_restarted_member_must_keep_its_identity_and_revision(
            long id, long cluster, long revision, boolean learner, boolean rejoined, boolean lost) {
        MemberStatus before = StatusBuilder.member(1).cluster(7).revision(50).build();
        MemberStatus now = StatusBuilder.member(id)
                .cluster(cluster)
                .revision(revision)
                .learner(learner)
                .build();
        assertThat(GuardedMember.hasLostData(before, now, rejoined)).isEqualTo(lost);
    }
}
