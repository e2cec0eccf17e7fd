package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FileGuardTest {

    private static final ServiceMember.Purpose PLAN = ServiceMember.Purpose.PLAN;
    private static final ServiceMember.Purpose ACT = ServiceMember.Purpose.ACT;
    private static final ServiceMember.Purpose ROLLBACK = ServiceMember.Purpose.ROLLBACK;

    private static FakeCluster healthy(String extraKeys) {
        return new FakeCluster(extraKeys, "follower", "follower", "leader");
    }

    private static String outcome(GuardVerdict verdict) {
        return switch (verdict) {
            case GuardVerdict.Allowed allowed -> allowed.notices().isEmpty() ? "allowed" : "warning";
            case GuardVerdict.Denied denied -> denied.reason().name();
        };
    }

    @ParameterizedTest
    @CsvSource({
        "follower follower leader, allowed",
        "leader follower follower, allowed",
        "follower stopped leader, PEERS_UNHEALTHY",
        "follower looking leader, PEERS_UNHEALTHY",
        "follower stopped leader follower follower, allowed",
        "hung follower leader, allowed",
        "hung stopped leader, PEERS_UNHEALTHY",
        "busy follower leader, PRECONDITION",
        "leader, warning",
        "follower leader, TOO_FEW_MEMBERS",
        "looking stopped stopped, warning",
        "busy stopped stopped, PEERS_UNHEALTHY",
        "hung hung hung, UNKNOWN_STATE",
        "locked follower leader, UNKNOWN_STATE",
    })
    void plan_and_run_agree_on_the_first_member(String roles, String expected) throws Exception {
        for (String extraKeys : List.of("", "probe_peers: true\n")) {
            FakeCluster cluster = new FakeCluster(extraKeys, roles.split(" "));
            assertThat(outcome(cluster.verdict("a", PLAN))).as(extraKeys).isEqualTo(expected);
            assertThat(outcome(cluster.verdict("a", ACT))).as(extraKeys).isEqualTo(expected);
        }
    }

    @Test
    void a_refusal_prints_the_rule_and_the_missing_member() throws Exception {
        assertThat(new FakeCluster("", "follower", "stopped", "leader").verdict("a", PLAN))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why())
                                .isEqualTo("ledger requires that a majority remains; b does not answer"));
    }

    @ParameterizedTest
    @CsvSource({
        "follower looking stopped stopped leader, a majority remains; b is unhealthy; 2 of its 5 members are missing",
        "follower stopped leader, a majority remains; 1 of its 3 members is missing",
        "locked follower leader, on a: ledger.yml:7:1: the probe exited with status 1: access denied",
        "hung hung hung, on a: ledger.yml:7:1: no member answers the probe",
    })
    void a_refusal_counts_unnamed_members_and_locates_a_failed_probe(String roles, String end) throws Exception {
        assertThat(new FakeCluster("probe_peers: true\n", roles.split(" ")).verdict("a", PLAN))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).endsWith(end));
    }

    @Test
    void a_stopped_or_standalone_server_is_no_member() throws Exception {
        FakeCluster cluster = new FakeCluster("", "stopped", "standalone");
        assertThat(cluster.affected("a")).isEmpty();
        assertThat(cluster.affected("b")).isEmpty();
    }

    @Test
    void planned_stops_and_starts_count() throws Exception {
        FakeCluster cluster = healthy("");
        ServiceMember.Situation afterStop =
                new ServiceMember.Situation(PLAN, true, List.of(cluster.member("b")), List.of());
        assertThat(outcome(cluster.member("a").canSpare(cluster.host("a"), afterStop)))
                .isEqualTo("TOO_FEW_MEMBERS");

        cluster.roles.put("b", "stopped");
        ServiceMember.Situation afterStart =
                new ServiceMember.Situation(PLAN, true, List.of(), List.of(new Disruption.Unit("ledgerd")));
        assertThat(outcome(cluster.member("a").canSpare(cluster.host("a"), afterStart)))
                .isEqualTo("warning");
    }

    @Test
    void peers_outside_the_run_are_probed() throws Exception {
        FakeCluster cluster = healthy("probe_peers: true\n");
        cluster.excluded.addAll(Set.of("b", "c"));
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("allowed");
    }

    @Test
    void a_run_waits_for_a_member_that_recovers() throws Exception {
        FakeCluster cluster = new FakeCluster("", "follower", "looking", "leader");
        cluster.onPause = () -> cluster.roles.put("b", "follower");
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("allowed");
    }

    @Test
    void a_run_waits_for_the_whole_spare_timeout() throws Exception {
        FakeCluster cluster = new FakeCluster("", "follower", "looking", "leader");
        cluster.variables.put("ledger_spare_timeout", new Value.Text("10m"));
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("PEERS_UNHEALTHY");
        assertThat(cluster.host("a").monotonicTime()).hasMinutes(10);
    }

    @Test
    void a_verdict_is_extended_by_its_own_probes_and_concurrent_ones_count_once() throws Exception {
        FakeCluster cluster = new FakeCluster("probe_peers: true\n", "follower", "looking", "leader");
        cluster.onPause = () -> cluster.roles.put("b", "follower");
        ServiceMember member = cluster.member("a");
        assertThat(cluster.extensions).containsExactly(Duration.ofSeconds(13));
        cluster.extensions.clear();

        assertThat(outcome(cluster.verdict(member, "a", ACT))).isEqualTo("allowed");

        assertThat(cluster.extensions).containsExactly(Duration.ofSeconds(26));
    }

    @Test
    void an_election_is_not_taken_for_an_outage_to_repair() throws Exception {
        FakeCluster cluster = new FakeCluster("", "looking", "looking", "stopped");
        cluster.variables.put("ledger_spare_timeout", new Value.Text("1h"));
        cluster.onPause = () -> cluster.roles.putAll(Map.of("a", "follower", "b", "leader", "c", "follower"));
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("allowed");
    }

    @Test
    void an_outage_during_the_run_stops_it_but_not_its_rollback() throws Exception {
        FakeCluster cluster = healthy("");
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("allowed");
        cluster.roles.replaceAll((_, _) -> "looking");
        assertThat(outcome(cluster.verdict("b", ACT))).isEqualTo("PEERS_UNHEALTHY");
        assertThat(outcome(cluster.verdict("a", ROLLBACK))).isEqualTo("warning");
    }

    @Test
    void a_first_installation_proceeds_until_all_members_have_joined() throws Exception {
        FakeCluster cluster = new FakeCluster("", "stopped", "stopped", "stopped");
        cluster.installed.addAll(List.of("a", "b", "c"));
        cluster.roles.put("a", "looking");
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("warning");
        cluster.roles.putAll(Map.of("a", "leader", "b", "follower"));
        assertThat(outcome(cluster.verdict("b", ACT))).isEqualTo("warning");
        cluster.roles.put("c", "follower");
        assertThat(outcome(cluster.verdict("c", ACT))).isEqualTo("allowed");
        cluster.roles.put("c", "stopped");
        assertThat(outcome(cluster.verdict("a", ACT))).isEqualTo("PEERS_UNHEALTHY");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "probe_peers: true\n"})
    void a_rollback_judges_a_locked_out_member_from_its_peers(String extraKeys) throws Exception {
        FakeCluster cluster = new FakeCluster(extraKeys, "locked", "follower", "leader");
        assertThat(outcome(cluster.verdict("a", ROLLBACK))).isEqualTo("allowed");
        cluster.roles.put("b", "looking");
        assertThat(outcome(cluster.verdict("a", ROLLBACK))).isEqualTo("PEERS_UNHEALTHY");
        cluster.roles.put("b", "stopped");
        assertThat(outcome(cluster.verdict("a", ROLLBACK))).isEqualTo("UNKNOWN_STATE");
    }

    @ParameterizedTest
    @CsvSource({"false, 1h, allowed", "false, 0s, UNKNOWN_STATE", "true, 1h, UNKNOWN_STATE"})
    void only_a_run_retries_the_first_probe(boolean planning, String timeout, String expected) throws Exception {
        FakeCluster cluster = new FakeCluster("", "locked", "follower", "leader");
        cluster.planning = planning;
        cluster.variables.put("ledger_spare_timeout", new Value.Text(timeout));
        AtomicInteger pauses = new AtomicInteger();
        cluster.onPause = () -> cluster.roles.put("a", pauses.incrementAndGet() < 10 ? "locked" : "follower");
        assertThat(outcome(cluster.verdict("a", planning ? PLAN : ACT))).isEqualTo(expected);
    }

    @Test
    void a_member_found_without_its_cluster_is_not_allowed_later() throws Exception {
        FakeCluster cluster = new FakeCluster("", "locked", "follower", "leader");
        ServiceMember member = cluster.member("a");
        cluster.roles.put("a", "follower");
        assertThat(outcome(cluster.verdict(member, "a", ACT))).isEqualTo("UNKNOWN_STATE");
    }

    @Test
    void the_leader_hands_over_to_a_member_that_is_done() throws Exception {
        FakeCluster cluster = healthy("handover: transfer\n");
        cluster.pending.add("a");
        ServiceMember leader = cluster.member("c");
        assertThat(leader.isLeader(cluster.host("c"))).isTrue();
        assertThat(outcome(cluster.verdict(leader, "c", ACT))).isEqualTo("LEADER");

        leader.prepare(cluster.host("c"), SparePolicy.HANDOVER);

        assertThat(cluster.roles).containsEntry("b", "leader");
        assertThat(outcome(cluster.verdict(leader, "c", ACT))).isEqualTo("allowed");
    }

    @Test
    void a_handover_that_moves_nothing_fails() throws Exception {
        FakeCluster cluster = healthy("handover: transfer\n");
        cluster.handoverWorks = false;
        assertThatThrownBy(() -> cluster.member("c").prepare(cluster.host("c"), SparePolicy.HANDOVER))
                .hasMessageContaining("no other member has taken over");
    }

    @Test
    void a_leader_without_a_successor_is_refused() throws Exception {
        assertThat(healthy("handover: transfer\nsuccessor: m.lag > 5\n").verdict("c", PLAN))
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.remedy()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"looking, a is unhealthy", "hung, a does not answer", "locked, access denied", "standalone, standalone"
    })
    void a_member_that_does_not_return_fails(String role, String message) throws Exception {
        FakeCluster cluster = healthy("");
        ServiceMember member = cluster.member("a");
        cluster.roles.put("a", role);
        assertThat(member.isHealthy(cluster.host("a"))).isFalse();
        assertThatThrownBy(() -> member.awaitBack(cluster.host("a"))).hasMessageContaining(message);
    }

    @Test
    void a_member_is_back_when_it_is_as_healthy_as_before() throws Exception {
        FakeCluster cluster = new FakeCluster("", "looking", "follower", "leader");
        assertThat(cluster.member("a").awaitBack(cluster.host("a"))).isTrue();
        ServiceMember member = cluster.member("b");
        assertThat(member.awaitBack(cluster.host("b"))).isTrue();
        cluster.roles.put("b", "stopped");
        assertThat(member.awaitBack(cluster.host("b"))).isFalse();
    }

    @Test
    void only_a_permanent_id_must_stay_the_same() throws Exception {
        FakeCluster derived = healthy("");
        ServiceMember renamed = derived.member("a");
        derived.id = "c2";
        assertThat(renamed.awaitBack(derived.host("a"))).isTrue();

        FakeCluster permanent = healthy("permanent_id: true\n");
        ServiceMember moved = permanent.member("a");
        permanent.id = "c2";
        assertThat(outcome(permanent.verdict(moved, "a", ACT))).isEqualTo("UNKNOWN_STATE");
        assertThatThrownBy(() -> moved.awaitBack(permanent.host("a"))).hasMessageContaining("another cluster");
    }

    @Test
    void a_member_of_a_killed_run_must_become_healthy() throws Exception {
        FakeCluster cluster = new FakeCluster("", "looking", "follower", "leader");
        ServiceMember member = cluster.guard()
                .findMember(cluster.host("a"), FakeCluster.UNIT, Optional.of("c1"), cluster)
                .orElseThrow();
        assertThatThrownBy(() -> member.awaitBack(cluster.host("a"))).hasMessageContaining("has not recovered");
    }

    @Test
    void variables_reach_the_probe_in_its_environment() throws Exception {
        FakeCluster cluster = healthy("");
        cluster.variables.put("ledger_token", new Value.Text("s3cret"));
        assertThat(cluster.affected("a")).hasSize(1);
        Script probe = cluster.scripts.getLast();
        assertThat(probe.environment())
                .containsEntry("ledger_port", new Value.Text("7400"))
                .containsEntry("ledger_token", new Value.Secret(new Value.Text("s3cret")));
        assertThat(probe.toString()).doesNotContain("s3cret");
    }

    @Test
    void an_invalid_duration_is_named() {
        FakeCluster cluster = healthy("");
        cluster.variables.put("ledger_start_deadline", new Value.Int(30));
        assertThatThrownBy(() -> cluster.affected("a")).hasMessageContaining("invalid ledger_start_deadline");
    }

    @Test
    void an_inspection_shows_each_rule() throws Exception {
        FakeCluster cluster = new FakeCluster("", "hung", "stopped", "leader");
        assertThat(cluster.guard()
                        .inspect(cluster.host("a"), cluster)
                        .getFirst()
                        .state())
                .isInstanceOfSatisfying(
                        GuardReport.Clustered.class,
                        state -> assertThat(state.rules())
                                .containsExactly(
                                        new GuardReport.Rule("it is not busy", Optional.empty()),
                                        new GuardReport.Rule("a majority remains", Optional.of(false))));
        assertThat(cluster.guard()
                        .inspect(cluster.host("b"), cluster)
                        .getFirst()
                        .state())
                .isEqualTo(new GuardReport.Stopped());
    }
}
