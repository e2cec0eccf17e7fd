package dev.rappel.modules.etcd.job.snapshot;

import static dev.rappel.modules.etcd.ClusterStates.cluster;
import static dev.rappel.modules.etcd.ClusterStates.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SnapshotSourceTest {
    private static String source(ClusterState cluster, String host, boolean preferFollower) throws Failure {
        return SnapshotSource.choose(cluster, host, preferFollower).host();
    }

    private static Failure refusal(MemberReport... reports) {
        return catchThrowableOfType(
                Failure.class, () -> source(new ClusterState(List.of(reports), Map.of()), "h1", true));
    }

    @Test
    void the_member_of_the_host_is_chosen_if_it_serves() throws Exception {
        assertThat(source(cluster(3, 2), "h2", false)).isEqualTo("h2");
        assertThat(source(without(cluster(3, 1), "h2"), "h2", false)).isEqualTo("h1");
    }

    @Test
    void the_leader_is_spared_if_a_follower_serves() throws Exception {
        assertThat(source(cluster(3, 1), "h1", true)).isEqualTo("h2");
        assertThat(source(without(cluster(3, 1), "h2"), "h1", true)).isEqualTo("h3");
        assertThat(source(cluster(1, 1), "h1", true)).isEqualTo("h1");
    }

    @Test
    void without_a_quorum_the_refusal_says_how_to_save_the_data() {
        Failure refusal = refusal(
                cluster(3, 0).reports().getFirst(),
                ClusterStates.unread(cluster(3, 1).answered().get(1), MemberReason.TIMEOUT, "timed out"),
                new MemberReport.Unresponsive("h3", MemberReason.NOT_RUNNING, "etcd is not running", ""));
        assertThat(refusal.getMessage())
                .contains(
                        "no member was found serving",
                        "h1: it has no leader",
                        "h2: it serves no reads",
                        "h3: etcd is not running");
        assertThat(refusal.help()).contains("etcd-restore.yml");
    }

    @Test
    void a_wrong_password_is_no_reason_to_stop_members() {
        Failure refusal =
                refusal(new MemberReport.Unresponsive("h1", MemberReason.LOGIN_NEEDED, "denied", "set the password"));
        assertThat(refusal.what()).startsWith("no member could be queried");
        assertThat(refusal.help()).isEqualTo("set the password");
    }

    @Test
    void one_snapshot_cannot_stand_for_two_clusters() {
        MemberStatus foreign = StatusBuilder.member(2)
                .cluster(7)
                .version("3.7.1")
                .leader(2)
                .revision(9)
                .build();
        List<MemberReport.Answered> members = cluster(2, 1).answered();
        assertThat(refusal(members.getFirst(), members.getLast().with(foreign)).help())
                .contains("--each");
    }
}
