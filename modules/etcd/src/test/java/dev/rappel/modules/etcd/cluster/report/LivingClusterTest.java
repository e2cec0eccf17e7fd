package dev.rappel.modules.etcd.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.Trace34;
import dev.rappel.modules.etcd.Trace34.Moment;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Normal and abnormal states of a cluster in use. */
final class LivingClusterTest {
    private final VerifyModule verify = new VerifyModule(new MemberDiscovery(BinaryVersionCache.none()));

    @Test
    void fewer_keys_are_reported_and_are_no_failure() {
        VerifyModule.State state = new VerifyModule.State(List.of(), 9_990);

        assertThat(verify.diff(state, before(10_000))).isInstanceOf(Change.None.class);
        assertThat(verify.message(state, before(10_000)).map(Module.Message::value))
                .hasValueSatisfying(text -> assertThat(text.toString()).contains("9990 keys, down from 10000"));
        assertThat(verify.message(state, before(9_990))).isEmpty();
    }

    @Test
    void data_that_is_older_than_before_has_lost_writes_and_is_not_waited_for() throws Failure {
        VerifyModule.requireNoLostWrites(41, 41);
        assertThatThrownBy(() -> VerifyModule.requireNoLostWrites(41, 42))
                .hasMessage("writes are lost: the cluster: its data is at revision 41, but was at 42");
    }

    @Test
    void members_that_are_still_to_agree_who_leads_are_given_a_moment() {
        ClusterState state = Trace34.at(Moment.FINISHED).cluster();
        List<MemberReport> seen = new ArrayList<>(state.reports());
        MemberReport.Answered last = (MemberReport.Answered) seen.removeLast();
        seen.add(last.with(Otherwise.status(last.status(), 0, false)));

        assertThat(ClusterHealthCheck.isElecting(state)).isFalse();
        assertThat(ClusterHealthCheck.isElecting(new ClusterState(seen, Map.of())))
                .isTrue();
    }

    @Test
    void a_dead_member_is_left_out_where_a_quorum_is_enough() {
        ClusterState state = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();

        assertThat(findings(state, health(true))).isEmpty();
        assertThat(ClusterProblem.seen(findings(state, health(false))))
                .isEqualTo("the cluster: still serving, 2 of 3 voters are healthy;" + " h1: etcd is not running on h1");
    }

    /** A member that answers, but knows no leader, nor who has a vote. */
    @Test
    void that_the_quorum_is_lost_comes_first() {
        ClusterState two = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();
        MemberReport.Answered last = two.on("h3").orElseThrow();
        MemberStatus alone = Otherwise.status(last.status(), 0, false);
        ClusterState state = new ClusterState(
                List.of(
                        new MemberReport.Unresponsive("h1", MemberReason.NOT_RUNNING, "away", ""),
                        new MemberReport.Unresponsive("h2", MemberReason.NOT_RUNNING, "away", ""),
                        new MemberReport.Answered(
                                "h3",
                                alone,
                                last.clusterVersion(),
                                List.of(),
                                List.of(),
                                Optional.of(new MemberReport.ReadFailure(MemberReason.TIMEOUT, "no answer in time")))),
                two.controls());

        assertThat(ClusterProblem.seen(findings(state, health(false))))
                .startsWith("the cluster: the quorum is lost, and the cluster serves no requests; h1, h2: away");
    }

    /** As with -l 'etcd:!dead': then a downgrade can be called off before it is replaced. */
    @Test
    void a_member_whose_host_is_gone_for_good_can_be_left_out_of_the_play() {
        ClusterState all = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();
        ClusterState others = new ClusterState(List.copyOf(all.answered()), all.controls());

        assertThat(findings(others, health(true))).isEmpty();
        List<ClusterProblem> found = findings(others, health(false));
        assertThat(ClusterProblem.seen(found)).contains("not on any host of this play");
        assertThat(ClusterProblem.help(found))
                .contains("etcd-health.yml shows whether the member is lost")
                .doesNotContain("etcd_remove");
    }

    @Test
    void a_member_that_does_not_answer_is_known_not_to_lead() {
        Value.MapValue facts = new MemberFactsModule().facts(new MemberFactsModule.State(Optional.empty(), ""));

        assertThat(facts.fields())
                .containsOnlyKeys("etcd.answers", "etcd.is_leader")
                .allSatisfy((_, value) -> assertThat(value).isEqualTo(new Value.Bool(false)));
    }

    @Test
    void an_alarm_blocks_only_those_who_do_not_come_to_cure_it() {
        ClusterState state = alarmed("NOSPACE");
        HealthArguments cure =
                new HealthArguments(Duration.ZERO, false, true, false, false, false, true, MemberAccess.DEFAULTS);

        assertThat(ClusterProblem.seen(findings(state, health(false)))).contains("alarm NOSPACE");
        assertThat(findings(state, cure)).extracting(ClusterProblem::who).containsExactly("the cluster", "h1");
    }

    @Test
    void damaged_data_blocks_everyone_and_its_alarm_is_not_just_disarmed() {
        HealthArguments cure =
                new HealthArguments(Duration.ZERO, true, true, false, false, false, true, MemberAccess.DEFAULTS);

        assertThat(findings(alarmed(MemberAlarm.CORRUPT), cure))
                .extracting(ClusterProblem::who)
                .containsExactly("the cluster", "h2", "h3");
        assertThat(ClusterProblem.help(findings(alarmed(MemberAlarm.CORRUPT), cure)))
                .contains("etcd-replace-member.yml");
    }

    @Test
    void only_a_playbook_that_replaces_members_ignores_the_corrupt_alarm() {
        HealthArguments replace =
                new HealthArguments(Duration.ZERO, true, false, true, false, false, true, MemberAccess.DEFAULTS);

        assertThat(findings(alarmed(MemberAlarm.CORRUPT), replace)).isEmpty();
        assertThat(findings(alarmed("NOSPACE"), replace)).isNotEmpty();
    }

    private static ClusterState alarmed(String kind) {
        ClusterState quiet = Trace34.at(Moment.STARTED_WITHOUT_SWITCH).cluster();
        List<MemberReport> seen = new ArrayList<>(quiet.reports());
        seen.replaceAll(s -> s instanceof MemberReport.Answered a ? alarmed(a, kind) : s);
        return new ClusterState(seen, quiet.controls());
    }

    private static MemberReport alarmed(MemberReport.Answered a, String kind) {
        List<MemberAlarm> alarms = List.of(new MemberAlarm(a.status().id(), kind));
        return new MemberReport.Answered(
                a.host(), a.status(), a.clusterVersion(), a.members(), alarms, a.readFailure());
    }

    private static HealthArguments health(boolean quorum) {
        return new HealthArguments(Duration.ZERO, quorum, false, false, false, false, true, MemberAccess.DEFAULTS);
    }

    private static ModuleCall<VerifyArguments> before(long keys) {
        return ModuleCall.of(new VerifyArguments(
                VersionNumber.parse("3.6.14").orElseThrow(),
                0,
                keys,
                Optional.empty(),
                Duration.ZERO,
                true,
                Duration.ZERO,
                Optional.empty(),
                MemberAccess.DEFAULTS));
    }

    private static List<ClusterProblem> findings(ClusterState state, HealthArguments args) {
        return HealthModule.findings(state, args, MembersOutsidePlay.UNQUERIED);
    }
}
