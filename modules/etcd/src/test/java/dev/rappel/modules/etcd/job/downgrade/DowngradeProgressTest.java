package dev.rappel.modules.etcd.job.downgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DowngradeProgressTest {
    private static final MinorVersion TARGET = new MinorVersion(3, 6);

    @ParameterizedTest
    @CsvSource(textBlock = """
    # binary, storage, cluster, downgrade to, may restart, finished
    3.7.1,  3.7.0, 3.7.0, '',    false, false
    3.7.1,  3.7.0, 3.6.0, 3.6.0, false, false
    3.7.1,  '',    3.6.0, 3.6.0, false, false
    3.7.1,  3.6.0, 3.7.0, 3.6.0, false, false
    3.7.1,  3.6.0, 3.6.0, '',    false, false
    3.7.1,  3.6.0, 3.6.0, 3.5.0, false, false
    3.7.1,  3.6.0, 3.6.0, 3.6.0, true,  false
    3.6.14, 3.6.0, 3.6.0, 3.6.0, true,  false
    3.6.14, 3.6.0, 3.5.0, '',    false, false
    3.6.14, 3.6.0, 3.6.0, '',    true,  true
    """)
    void each_condition_holds_the_downgrade_back(
            String binary, String storage, String cluster, String downgrade, boolean mayRestart, boolean finished) {
        ClusterState state = ClusterStates.reporting(
                cluster,
                downgraded(1),
                StatusBuilder.member(2)
                        .version(binary)
                        .storage(Optional.of(storage).filter(version -> !version.isEmpty()))
                        .downgrade(Optional.of(new MemberStatus.Downgrade(!downgrade.isEmpty(), downgrade))));

        assertThat(DowngradeProgress.untilEnabled(state, TARGET).isEmpty()).isEqualTo(mayRestart);
        assertThat(DowngradeProgress.untilFinished(state, TARGET).isEmpty()).isEqualTo(finished);
    }

    @Test
    void a_silent_member_is_never_taken_for_downgraded() {
        ClusterState all = ClusterStates.reporting("3.6.0", downgraded(1), downgraded(2), downgraded(3));
        ClusterState state = ClusterStates.without(all, "h3");

        assertThat(DowngradeProgress.allRun(all, TARGET)).isTrue();
        assertThat(DowngradeProgress.allRun(state, TARGET)).isFalse();
        assertThat(DowngradeProgress.untilEnabled(state, TARGET)).hasSize(1);
        assertThat(DowngradeProgress.untilFinished(state, TARGET)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
    # binary of h2, its storage, cluster, enabled, cancelled
    3.7.1,  3.7.0, 3.7.0, false, true
    3.7.1,  3.7.0, 3.7.0, true,  false
    3.7.1,  3.6.0, 3.7.0, false, false
    3.7.1,  3.7.0, 3.6.0, false, false
    3.6.14, 3.6.0, 3.6.0, false, true
    3.6.14, 3.6.0, 3.6.0, true,  false
    """)
    void a_cancellation_waits_for_the_versions_unless_an_older_member_holds_them_down(
            String binary, String storage, String cluster, boolean enabled, boolean cancelled) {
        ClusterState state = ClusterStates.reporting(
                cluster,
                StatusBuilder.member(1).version("3.7.1").storage(Optional.of("3.7.0")),
                StatusBuilder.member(2)
                        .version(binary)
                        .storage(Optional.of(storage))
                        .downgrade(Optional.of(new MemberStatus.Downgrade(enabled, enabled ? "3.6.0" : ""))));
        assertThat(DowngradeProgress.untilCancelled(state).isEmpty()).isEqualTo(cancelled);
    }

    private static StatusBuilder downgraded(long id) {
        return StatusBuilder.member(id).version("3.6.14").storage(Optional.of("3.6.0"));
    }
}
