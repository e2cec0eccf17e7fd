package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.HashTimeout;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JoinPlannerTest {

    @Test
    void a_member_that_only_its_own_host_finds_gets_an_address_first() throws Exception {
        assertThatThrownBy(() -> JoinPlanner.checkAddresses(at("http://localhost:2380")))
                .hasMessageContaining("cannot reach m1 at http://localhost:2380");
        JoinPlanner.checkAddresses(at("http://10.0.0.1:2380"));
        JoinPlanner.checkAddresses(at("http://localhost:2380", "http://10.0.0.1:2380"));
    }

    @Test
    void the_printed_move_command_is_quoted() {
        assertThat(JoinPlanner.moveCommand("/data/member")).isEqualTo("mv -T /data/member /data/member.old");
        assertThat(JoinPlanner.moveCommand("/o'clock $x")).isEqualTo("mv -T '/o'\\''clock $x' '/o'\\''clock $x.old'");
    }

    private static List<ListedMember> at(String... urls) {
        return List.of(new ListedMember(1, "m1", List.of(urls), List.of(), false));
    }

    @Test
    void a_new_member_has_time_to_get_much_data() {
        assertThat(started(Optional.empty(), 8_000_000_000L)).hasValue(Duration.ofSeconds(1600));
        assertThat(started(Optional.empty(), 20_000_000)).isEmpty();
        assertThat(started(Optional.of(Duration.ofMinutes(1)), 8_000_000_000L)).hasValue(Duration.ofMinutes(1));
    }

    @Test
    void its_unit_may_give_it_more() {
        assertThat(started(Optional.empty(), 2_000_000_000, Duration.ofMinutes(30)))
                .isEmpty();
    }

    private static Optional<Duration> started(Optional<Duration> deadline, long data) {
        return started(deadline, data, Duration.ofMinutes(3));
    }

    private static Optional<Duration> started(Optional<Duration> deadline, long data, Duration own) {
        return arguments(deadline).start(data, own).deadline();
    }

    static JoinArguments arguments(Optional<Duration> deadline) {
        return new JoinArguments(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ofMinutes(30),
                deadline,
                new HashTimeout(Duration.ofMinutes(1)),
                new RaftSnapshotTimeout(Duration.ofMinutes(1)),
                Waivers.NONE,
                MemberAccess.DEFAULTS);
    }

    @Test
    void a_new_member_gets_the_newest_version_in_the_cluster() {
        assertThat(JoinVersions.template(midDowngrade(false)).map(MemberReport::host))
                .hasValue("h2");
    }

    @Test
    void a_downgrade_is_cancelled_only_if_two_voters_cannot_finish_it() throws Failure {
        assertThat(JoinVersions.mustCancelDowngrade(midDowngrade(true), 2)).isTrue();
        assertThat(JoinVersions.mustCancelDowngrade(midDowngrade(false), 2)).isFalse();
        assertThatThrownBy(() -> JoinVersions.mustCancelDowngrade(midDowngrade(true), 4))
                .hasMessageContaining("a downgrade is enabled");
    }

    private static ClusterState midDowngrade(boolean enabled) {
        List<MemberReport.Answered> pair =
                LostMemberSearchTest.cluster(2, Set.of()).answered();
        return new ClusterState(
                List.of(
                        pair.getFirst(),
                        pair.getLast()
                                .with(LostMemberSearchTest.status(2, "3.7.1")
                                        .with(new MemberStatus.Downgrade(enabled, "3.6")))),
                Map.of());
    }
}
