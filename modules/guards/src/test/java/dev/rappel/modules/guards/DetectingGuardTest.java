package dev.rappel.modules.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a bundled guard does on a host that does not name it. */
final class DetectingGuardTest {
    private static final List<ServiceMember.Purpose> PURPOSES = List.of(ServiceMember.Purpose.values());

    private static FakeCluster cluster(String roles) {
        return FakeCluster.detected("", roles.split(" "));
    }

    /** Returns the reason of a denial, the names of the notices, or that the first host has no member. */
    private static String outcome(FakeCluster cluster, ServiceMember.Purpose purpose) throws Exception {
        List<ServiceMember> members = cluster.affected("a");
        if (members.isEmpty()) {
            return "no member";
        }
        return switch (cluster.verdict(members.getFirst(), "a", purpose)) {
            case GuardVerdict.Denied denied -> denied.reason().name();
            case GuardVerdict.Allowed allowed ->
                allowed.notices().all().stream().map(Notice::name).findFirst().orElse("allowed");
        };
    }

    @ParameterizedTest
    @CsvSource({
        "follower follower leader, '', allowed",
        "follower stopped leader, '', PEERS_UNHEALTHY",
        "follower leader, '', TOO_FEW_MEMBERS",
        "standalone, '', no member",
        "leader, '', no member",
        "stopped, '', no member",
        "locked, '', no member",
        "locked follower leader, it has a peer, guard-cannot-answer",
        "sharded, '', guard-cannot-answer",
    })
    void a_server_is_guarded_only_on_evidence_of_peers(String roles, String evidence, String expected)
            throws Exception {
        for (ServiceMember.Purpose purpose : PURPOSES) {
            FakeCluster cluster = cluster(roles);
            cluster.evidence = evidence;
            assertThat(outcome(cluster, purpose)).as(purpose.name()).isEqualTo(expected);
        }
    }

    @Test
    void the_hazard_has_the_evidence_and_the_cause_and_is_not_waited_for() throws Exception {
        FakeCluster cluster = cluster("locked locked locked");
        cluster.evidence = "it has a peer\n";
        cluster.variables.put("ledger_spare_timeout", new Value.Text("1h"));

        GuardVerdict.Allowed verdict = (GuardVerdict.Allowed) cluster.verdict("a", ServiceMember.Purpose.ACT);

        assertThat(verdict.exclusive()).isTrue();
        assertThat(verdict.notices().hazards()).singleElement().satisfies(hazard -> {
            assertThat(hazard.name()).isEqualTo(GuardHazards.CANNOT_ANSWER.name());
            assertThat(hazard.text()).contains("it has a peer", "access denied");
        });
        assertThat(cluster.host("a").monotonicTime()).isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void once_that_hazard_is_accepted_a_running_process_is_back_also_after_a_kill() throws Exception {
        FakeCluster cluster = cluster("locked locked locked");
        cluster.evidence = "it has a peer\n";
        ServiceMember found = cluster.member("a");
        ServiceMember recorded = cluster.guard()
                .findMember(cluster.host("a"), FakeCluster.UNIT, Optional.empty(), cluster)
                .orElseThrow();

        assertThat(found.awaitBack(cluster.host("a"))).isTrue();
        assertThat(recorded.awaitBack(cluster.host("a"))).isTrue();
        cluster.roles.put("a", "stopped");
        assertThat(found.awaitBack(cluster.host("a"))).isFalse();
    }

    @Test
    void a_member_that_stops_answering_during_the_run_is_refused() throws Exception {
        FakeCluster cluster = cluster("follower follower leader");
        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo("allowed");

        cluster.roles.put("a", "locked");

        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo("UNKNOWN_STATE");
    }

    @Test
    void a_variable_that_the_guard_cannot_use_matters_only_in_a_cluster() throws Exception {
        FakeCluster cluster = cluster("standalone");
        cluster.variables.put("ledger_start_deadline", new Value.Int(30));
        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo("no member");

        cluster.evidence = "it has a peer\n";
        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo("guard-cannot-answer");
    }

    @ParameterizedTest
    @CsvSource({
        "follower follower leader, a b c, allowed",
        "follower leader, a b, new-cluster",
        "follower leader stopped, a b, new-cluster",
        "follower looking leader, a b c, new-cluster",
        "locked follower leader, a, no member",
        "follower looking leader, a b, PEERS_UNHEALTHY",
        "follower leader stopped, a, PEERS_UNHEALTHY",
    })
    void nothing_is_refused_in_a_cluster_that_the_job_has_started(String roles, String started, String expected)
            throws Exception {
        for (ServiceMember.Purpose purpose : PURPOSES) {
            FakeCluster cluster = cluster(roles);
            cluster.evidence = "it has a peer\n";
            cluster.installed.addAll(List.of(started.split(" ")));
            assertThat(outcome(cluster, purpose)).as(purpose.name()).isEqualTo(expected);
        }
    }

    @Test
    void standalone_servers_that_the_run_has_joined_are_a_new_cluster() throws Exception {
        FakeCluster cluster = cluster("standalone standalone");
        assertThat(cluster.affected("a")).isEmpty();
        assertThat(cluster.affected("b")).isEmpty();

        cluster.roles.putAll(Map.of("a", "follower", "b", "leader"));

        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo("new-cluster");
    }

    @ParameterizedTest
    @CsvSource({"true, true, no member", "true, false, allowed", "false, true, allowed"})
    void a_new_server_without_data_is_no_member(boolean isNew, boolean empty, String expected) throws Exception {
        FakeCluster cluster = cluster("follower follower leader");
        cluster.extraLines = "empty: " + empty + "\n";
        if (isNew) {
            cluster.installed.add("a");
        }
        assertThat(outcome(cluster, ServiceMember.Purpose.ACT)).isEqualTo(expected);
    }

    @Test
    void only_a_member_of_a_new_cluster_may_come_back_unhealthy() throws Exception {
        FakeCluster cluster = cluster("follower follower leader");
        ServiceMember member = cluster.member("a");
        cluster.roles.put("a", "looking");
        assertThatThrownBy(() -> member.awaitBack(cluster.host("a"))).hasMessageContaining("has not recovered");

        cluster.installed.addAll(List.of("a", "b", "c"));
        assertThat(member.awaitBack(cluster.host("a"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "plan_outage, follower follower leader, partial-outage",
        "plan_warning, follower follower leader, guard-file-note",
        "plan_outage, looking follower leader, allowed",
    })
    void a_probe_raises_a_note_or_a_hazard(String key, String roles, String expected) throws Exception {
        FakeCluster cluster = cluster(roles);
        cluster.extraLines = key + ": a shard has one copy\n";
        assertThat(outcome(cluster, ServiceMember.Purpose.PLAN)).isEqualTo(expected);
    }

    @Test
    void the_index_matches_the_bundled_files() {
        YamlGuardFormat format = new YamlGuardFormat();
        List<ServiceSignature> declared = format.bundledNames().stream()
                .flatMap(name -> format.read(format.bundled(name).orElseThrow(), new DiagnosticCollector()).stream())
                .map(guard -> ServiceSignature.of(((FileGuard) guard).file().document()))
                .toList();

        assertThat(BundledService.ALL).extracting(BundledService::signature).isEqualTo(declared);
        assertThat(BundledService.ALL)
                .allMatch(service -> !service.evidenceScript().isEmpty());
    }
}
