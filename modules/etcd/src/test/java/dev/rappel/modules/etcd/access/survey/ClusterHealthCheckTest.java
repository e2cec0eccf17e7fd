package dev.rappel.modules.etcd.access.survey;

import static dev.rappel.modules.etcd.ClusterStates.cluster;
import static dev.rappel.modules.etcd.ClusterStates.unread;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterHealthCheckTest {
    @Test
    void distinguishes_a_rebootstrapped_member_from_a_foreign_one() {
        List<MemberReport> seen = new ArrayList<>(cluster(3, 1).reports());
        MemberReport.Answered third = (MemberReport.Answered) seen.removeLast();
        seen.add(new MemberReport.Answered(
                third.host(),
                Otherwise.alone(third.status()),
                third.clusterVersion(),
                List.of(new ListedMember(3, "h3", List.of(), List.of(), false)),
                List.of(),
                Optional.empty()));
        List<ClusterProblem> found = ClusterHealthCheck.findings(new ClusterState(seen, Map.of()));
        assertThat(ClusterProblem.seen(found)).startsWith("h3: lost its data");
        assertThat(ClusterProblem.help(found))
                .contains(ClusterProblem.SEE_DIAGNOSIS)
                .doesNotContain("-l");
    }

    @Test
    void a_healthy_cluster_has_no_findings() {
        assertThat(ClusterHealthCheck.findings(cluster(3, 2))).isEmpty();
    }

    @Test
    void an_auth_rejection_is_not_reported_as_a_lost_quorum() {
        assertThat(ClusterHealthCheck.serving(refused(MemberReason.TIMEOUT))).isPresent();
        assertThat(ClusterHealthCheck.serving(refused(MemberReason.LOGIN_NEEDED)))
                .isEmpty();
    }

    private static ClusterState refused(MemberReason reason) {
        return new ClusterState(
                cluster(3, 1).reports().stream()
                        .map(s -> unread((MemberReport.Answered) s, reason, "the read failed"))
                        .toList(),
                Map.of());
    }

    @Test
    void a_learner_alone_is_no_cluster() {
        MemberReport.Answered first =
                (MemberReport.Answered) cluster(3, 1).reports().getFirst();
        MemberStatus s = first.status();
        MemberStatus learner = Otherwise.status(s, s.leader() + 1, true);
        ClusterState state = new ClusterState(
                List.of(new MemberReport.Answered("h1", learner, "3.7.0", List.of(), List.of(), Optional.empty())),
                Map.of());
        assertThat(ClusterProblem.seen(ClusterHealthCheck.findings(state)))
                .isEqualTo("the cluster: no voting member is on a host of this play");
    }

    @Test
    void everything_that_is_wrong_is_found_at_once() {
        List<MemberReport> seen = Otherwise.alarmed(cluster(3, 1), new MemberAlarm(2, "NOSPACE"));
        seen.remove(2);
        assertThat(ClusterProblem.seen(ClusterHealthCheck.findings(new ClusterState(seen, Map.of()))))
                .contains("member h3", "not on any host of this play", "h2: alarm NOSPACE");
    }

    @Test
    void the_member_of_an_unreachable_host_is_not_missing_from_the_inventory() {
        List<MemberReport> seen = new ArrayList<>(cluster(3, 1).reports());
        seen.remove(2);
        List<ClusterProblem> found = ClusterHealthCheck.findings(
                new ClusterState(seen, Map.of()), new MembersOutsidePlay(List.of(), List.of("h3"), true));
        assertThat(ClusterProblem.seen(found)).contains("member h3", "does not answer");
        assertThat(ClusterProblem.help(found)).doesNotContain("inventory");
    }

    @Test
    void members_that_a_limit_leaves_out_are_never_offered_for_removal() {
        ClusterState second = new ClusterState(cluster(3, 1).reports().subList(1, 2), Map.of());
        List<String> excluded = List.of("h1", "h3");

        assertThat(ClusterHealthCheck.findings(second, MembersOutsidePlay.excluding(excluded)))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.seen()).endsWith("-l leaves out h1, h3");
                    assertThat(problem.help())
                            .contains("without -l", "--stop-after 1")
                            .doesNotContain("etcd_remove");
                });
        for (MembersOutsidePlay outside :
                List.of(MembersOutsidePlay.UNQUERIED, new MembersOutsidePlay(excluded, List.of(), true))) {
            assertThat(ClusterProblem.help(ClusterHealthCheck.findings(second, outside)))
                    .contains("without -l")
                    .doesNotContain("etcd_remove");
        }
    }

    @Test
    void a_host_whose_member_was_removed_gets_a_new_one_only_when_no_downgrade_is_on() {
        assertThat(helpForStranger(cluster(3, 1)))
                .isEqualTo("exclude it with -l 'all:!h4', or add it as a member: etcd-replace-member.yml");
        assertThat(helpForStranger(lowering()))
                .isEqualTo("exclude it with -l 'all:!h4', or once the downgrade is finished, or cancelled"
                        + " with etcd-back-to-3.7.yml, add it as a member: etcd-replace-member.yml");
    }

    @Test
    void the_member_that_a_corrupt_alarm_names_is_not_blamed() {
        assertThat(helpForAlarm(cluster(3, 2), new MemberAlarm(1, MemberAlarm.CORRUPT)))
                .contains("may name an intact member", "etcd-replace-member.yml")
                .doesNotContain("etcd_remove", "etcdctl");
    }

    private static String helpForAlarm(ClusterState state, MemberAlarm alarm) {
        List<MemberReport> seen = Otherwise.alarmed(state, alarm);
        return ClusterProblem.help(ClusterHealthCheck.findings(new ClusterState(seen, Map.of())));
    }

    private static ClusterState lowering() {
        MemberStatus.Downgrade downgrade = new MemberStatus.Downgrade(true, "3.6.0");
        return new ClusterState(
                cluster(3, 1).reports().stream()
                        .map(s -> enabled((MemberReport.Answered) s, downgrade))
                        .toList(),
                Map.of());
    }

    private static String helpForStranger(ClusterState state) {
        List<MemberReport> seen = new ArrayList<>(state.reports());
        seen.add(new MemberReport.Unresponsive("h4", MemberReason.CONNECTION_REFUSED, "no answer", ""));
        return ClusterProblem.help(ClusterHealthCheck.findings(new ClusterState(seen, Map.of())));
    }

    private static MemberReport enabled(MemberReport.Answered a, MemberStatus.Downgrade downgrade) {
        return new MemberReport.Answered(
                a.host(), a.status().with(downgrade), a.clusterVersion(), a.members(), a.alarms(), a.readFailure());
    }
}
