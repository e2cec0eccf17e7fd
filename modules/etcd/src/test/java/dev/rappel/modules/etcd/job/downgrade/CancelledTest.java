package dev.rappel.modules.etcd.job.downgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A downgrade is called off when a member did not survive it, as long as the others can decide; and
 * when it has reached its end, which takes every member.
 */
final class CancelledTest {
    private static final List<ListedMember> MEMBERS = LongStream.rangeClosed(1, 3)
            .mapToObj(i -> new ListedMember(i, "h" + i, List.of(), List.of(), false))
            .toList();

    @Test
    void one_of_three_may_be_dead() {
        assertThat(change(dead(1), enabled(2), enabled(3)))
                .isInstanceOfSatisfying(
                        Change.Some.class,
                        some -> assertThat(some.acts().toString()).contains("enabled → off"));
    }

    @Test
    void cancelling_without_a_quorum_names_the_missing_members() {
        assertThat(change(dead(1), dead(2), enabled(3)))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.why()).contains("without a quorum", "h1, h2: etcd does not run"));
    }

    @Test
    void it_is_done_once_every_member_runs_the_target() {
        assertThat(isDone(enabled(1, "3.6.14"), enabled(2, "3.6.14"), enabled(3, "3.6.14")))
                .isTrue();
        assertThat(isDone(enabled(1, "3.6.14"), enabled(2, "3.6.14"), enabled(3)))
                .isFalse();
        assertThat(isDone(enabled(1, "3.6.14"), enabled(2, "3.6.14"), dead(3))).isFalse();
    }

    @Test
    void a_downgrade_that_3_5_does_not_report_counts_once_detected() {
        ClusterState seen =
                new ClusterState(List.of(quiet(1), quiet(2), quiet(3)), Map.of("h1", MemberControls.ofUnit("etcd")));
        MinorVersion target = new MinorVersion(3, 5);
        assertThat(DowngradeProgress.untilFinished(seen, target)).isEmpty();
        assertThat(DowngradeProgress.untilFinished(DowngradeStateQuery.withDowngradeEnabled(seen), target))
                .hasSize(3)
                .allMatch(f -> f.seen().equals("the downgrade is still enabled"));
    }

    private static MemberReport quiet(int number) {
        MemberStatus status = StatusBuilder.member(number)
                .cluster(99)
                .version("3.5.33")
                .leader(3)
                .build();
        return new MemberReport.Answered("h" + number, status, "3.5.0", MEMBERS, List.of(), Optional.empty());
    }

    private static boolean isDone(MemberReport... seen) {
        return DowngradeProgress.isDone(new ClusterState(List.of(seen), Map.of()), new MinorVersion(3, 6));
    }

    private static Change<ClusterState> change(MemberReport... seen) {
        DowngradeArguments args = new DowngradeArguments(
                Optional.empty(), DowngradeArguments.State.CANCELLED, Duration.ofSeconds(1), MemberAccess.DEFAULTS);
        return new DowngradeModule().diff(new ClusterState(List.of(seen), Map.of()), ModuleCall.of(args));
    }

    static MemberReport dead(int number) {
        return new MemberReport.Unresponsive("h" + number, MemberReason.NOT_RUNNING, "etcd does not run", "start it");
    }

    private static MemberReport enabled(int number) {
        return enabled(number, "3.7.1");
    }

    static MemberReport enabled(int number, String version) {
        MemberStatus status = StatusBuilder.member(number)
                .cluster(99)
                .version(version)
                .leader(3)
                .storage(Optional.of("3.6.0"))
                .downgrade(Optional.of(new MemberStatus.Downgrade(true, "3.6.0")))
                .build();
        return new MemberReport.Answered("h" + number, status, "3.6.0", MEMBERS, List.of(), Optional.empty());
    }
}
