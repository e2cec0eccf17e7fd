package dev.rappel.modules.etcd.job.downgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.MemberModules;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.passwords.RaftSnapshotTimeout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members h1 and h2 have entries of 3.5 in their logs, and go back to 3.7. */
final class RaftSnapshotTest {
    private static Change<RaftSnapshotModule.State> change(MemberReport third) {
        RaftSnapshotArguments args = new RaftSnapshotArguments(
                VersionNumber.parse("3.7").orElseThrow(),
                Optional.empty(),
                Duration.ofSeconds(1),
                new RaftSnapshotTimeout(Duration.ofMinutes(1)),
                MemberAccess.DEFAULTS,
                ArchiveOptions.DEFAULT);
        List<MemberReport> seen =
                List.of(CancelledTest.enabled(1, "3.6.14"), CancelledTest.enabled(2, "3.6.14"), third);
        return new RaftSnapshotModule(new MemberModules().discovery(), new MemberModules().releases())
                .diff(
                        new RaftSnapshotModule.State(new ClusterState(seen, Map.of()), List.of("h1", "h2")),
                        ModuleCall.of(args));
    }

    @Test
    void snapshots_are_written_where_all_members_run_3_6() {
        assertThat(change(CancelledTest.enabled(3, "3.6.14"))).isInstanceOf(Change.Some.class);
    }

    @Test
    void names_the_blocking_members_and_an_unaffected_release() {
        assertThat(change(CancelledTest.dead(3))).isInstanceOfSatisfying(Change.Blocked.class, blocked -> {
            assertThat(blocked.why()).contains("the log of h1, h2", "h3 does not");
            assertThat(blocked.help())
                    .startsWith("start etcd on h3 first; or roll back to a later 3.7")
                    .contains("-e etcd_old_archive=", "etcd-v3.7.4");
        });
        assertThat(change(CancelledTest.enabled(3, "3.7.1")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.help()).startsWith("roll back to a later 3.7"));
    }
}
