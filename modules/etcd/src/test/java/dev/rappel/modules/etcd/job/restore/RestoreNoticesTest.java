package dev.rappel.modules.etcd.job.restore;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.NOW;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.data;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.host;
import static dev.rappel.modules.etcd.job.restore.RestoreFixtures.snapshotOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RestoreNoticesTest {
    private static final List<MemberAlarm> NO_SPACE = List.of(new MemberAlarm(1, "NOSPACE"));

    private SnapshotSummary snapshot = snapshotOf("c1");
    private MemberToRestore member = host("a", data("c1", Set.of(), 900));
    private Optional<Long> bump = Optional.empty();
    private Optional<String> fromCluster = Optional.empty();

    @Test
    void the_time_of_the_file_is_not_given_as_the_time_of_the_snapshot() {
        assertThat(RestoreSummary.of(cluster()))
                .extracting(Act::line)
                .anyMatch(line -> line.contains("every write since revision 7"));
        assertThat(notices().noteLines()).singleElement().asString().contains("time is unknown");
        assertThat(notices().hazards()).isEmpty();
    }

    @Test
    void a_lower_revision_is_a_hazard_unless_the_operator_has_chosen_the_bump() {
        bump = Optional.of(1000L);
        assertThat(notices().hazards()).isEmpty();

        bump = Optional.of(10L);
        assertThat(hazard(RestoreHazards.LOWERS_REVISION).text()).contains("from 900 to 17");
        assertThat(hazard(RestoreHazards.LOWERS_REVISION).acceptance()).contains("etcd_restore_bump_revision");

        bump = Optional.empty();
        member = host("a", member.data(), Map.of(), "");
        assertOpenUntilAccepted(notices().hazards(), "etcd-restore-lowers-revision");

        member = host("a", StoredData.NONE, Map.of(), "");
        assertThat(notices().hazards()).as("no higher revision is known").isEmpty();
        assertThat(notices().noteLines()).anyMatch(line -> line.contains("cannot bump"));
    }

    @Test
    void unknown_revisions_and_those_that_lua_clients_round_get_a_note() {
        member = host("a", StoredData.NONE);
        assertThat(notices().noteLines()).anyMatch(line -> line.contains("no host's revision can be read"));

        member = host("a", data("c1", Set.of(), RevisionBump.LUA_LIMIT));
        assertThat(notices().noteLines()).anyMatch(line -> line.contains("more than 14 digits"));
    }

    @Test
    void a_snapshot_of_another_cluster_is_waived_only_by_its_id() {
        snapshot = snapshotOf("c9");
        assertOpenUntilAccepted(notices().hazards(), "etcd-restore-other-cluster");
        fromCluster = Optional.of("c8");
        assertThat(hazard(RestoreHazards.OTHER_CLUSTER).isAccepted()).isFalse();
        fromCluster = Optional.of("c9");
        assertThat(hazard(RestoreHazards.OTHER_CLUSTER).acceptance()).contains("etcd_restore_from_cluster");

        member = host("a", data("c1", Set.of("c9"), 9));
        assertThat(notices().hazards()).as("the hosts were restored over it").isEmpty();
    }

    @Test
    void without_metadata_other_members_show_another_cluster() {
        snapshot = RestoreFixtures.snapshotWith(Optional.empty(), backend(List.of(), false));
        member = host("a", data("c1", Set.of(), 3, "x", "y"));
        assertThat(hazard(RestoreHazards.OTHER_CLUSTER).isAccepted()).isFalse();

        for (MemberToRestore nearMiss : List.of(
                host("a", data("c1", Set.of(), 3, "a", "y")),
                host("a", data("c1", Set.of(), 1, "x", "y")),
                member.restored("t"))) {
            member = nearMiss;
            assertThat(notices().hazards()).isEmpty();
        }
    }

    @Test
    void turning_authentication_off_is_a_hazard() {
        member = host(
                "a",
                new StoredData(
                        Optional.of("c1"),
                        Optional.empty(),
                        Set.of(),
                        Set.of(),
                        Optional.of(backend(List.of(), true))));
        assertThat(hazard(RestoreHazards.DISABLES_AUTHENTICATION).harm()).isEqualTo(HazardKind.Harm.LEAK);
        assertOpenUntilAccepted(notices().hazards(), "etcd-restore-disables-auth");

        snapshot = RestoreFixtures.snapshotWith(Optional.of("c1"), backend(List.of(), true));
        assertThat(notices().hazards()).isEmpty();
    }

    @Test
    void an_alarm_is_disarmed_if_that_can_work() {
        snapshot = RestoreFixtures.snapshotWith(Optional.of("c1"), backend(NO_SPACE, false));
        assertThat(notices().hazards()).isEmpty();
        assertThat(RestoreNotices.canDisarm(cluster(), args())).isTrue();

        MemberToRestore spacious = member;
        member = host("a", member.data(), member.state(), "--quota-backend-bytes 4096");
        assertThat(hazard(RestoreHazards.ALARM).remedy()).contains("quota-backend-bytes");
        assertOpenUntilAccepted(notices().hazards(), "etcd-restore-keeps-alarm");
        assertThat(RestoreNotices.canDisarm(cluster(), args())).isFalse();

        member = spacious;
        snapshot = RestoreFixtures.snapshotWith(Optional.of("c1"), backend(NO_SPACE, true));
        assertThat(hazard(RestoreHazards.ALARM).remedy()).contains("etcd_auth_user");
    }

    @Test
    void a_cluster_that_may_serve_is_a_hazard_with_a_waiver() {
        for (QuorumProbe.Finding finding : List.of(QuorumProbe.Finding.SERVES, QuorumProbe.Finding.UNKNOWN)) {
            List<QuorumProbe> probes = List.of(new QuorumProbe("a", finding, ""));
            assertOpenUntilAccepted(
                    RestoreNotices.ofQuorum(probes, false).stream().toList(), "etcd-restore-while-serving");
            assertThat(RestoreNotices.ofQuorum(probes, true).flatMap(Hazard::acceptance))
                    .contains("etcd_restore_while_serving");
        }
        assertThat(RestoreNotices.ofQuorum(List.of(new QuorumProbe("a", QuorumProbe.Finding.LOST, "")), false))
                .isEmpty();
    }

    @Test
    void an_old_member_is_a_hazard_only_if_it_runs() {
        ExcludedMember old = new ExcludedMember("b", "http://b:2380", List.of(), ExcludedMember.Source.DATA, member);
        for (ExcludedMemberProbe.Finding finding : List.of(
                ExcludedMemberProbe.Finding.NO_QUORUM,
                ExcludedMemberProbe.Finding.STOPPED,
                ExcludedMemberProbe.Finding.UNREACHABLE)) {
            Notices notices = RestoreNotices.ofExcluded(
                    List.of(ExcludedMemberProbe.withoutStatus(old, finding, "")), List.of(member));
            assertThat(notices.all())
                    .extracting(Notice::name)
                    .containsExactly(
                            finding == ExcludedMemberProbe.Finding.NO_QUORUM
                                    ? RestoreHazards.OLD_MEMBER_RUNS.name()
                                    : "etcd-restore-left-out");
            if (finding == ExcludedMemberProbe.Finding.NO_QUORUM) {
                assertOpenUntilAccepted(notices.hazards(), "etcd-restore-old-member-runs");
            }
        }
    }

    private Hazard hazard(HazardKind kind) {
        assertThat(notices().hazards()).extracting(Hazard::name).containsExactly(kind.name());
        return notices().hazards().getFirst();
    }

    private Notices notices() {
        return RestoreNotices.of(cluster(), args(), false);
    }

    private RestoredCluster cluster() {
        return RestoredCluster.of(snapshot, List.of(member), false, false, NOW).withRequestedBump(bump);
    }

    private static BackendSummary backend(List<MemberAlarm> alarms, boolean auth) {
        return new BackendSummary(
                7, 7, Optional.empty(), List.of(RestoreFixtures.listed("a")), alarms, auth, 1, Optional.empty());
    }

    private RestorePreflightArguments args() {
        return new RestorePreflightArguments(
                Optional.of("s.db"),
                "",
                Path.of("backups"),
                false,
                fromCluster,
                bump,
                false,
                Duration.ZERO,
                Waivers.NONE,
                MemberAccess.DEFAULTS);
    }
}
