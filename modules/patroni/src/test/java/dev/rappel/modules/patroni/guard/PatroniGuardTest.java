package dev.rappel.modules.patroni.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.modules.patroni.LocalMember;
import dev.rappel.modules.patroni.PatroniHealthArguments;
import dev.rappel.modules.patroni.PatroniHealthModule;
import dev.rappel.modules.patroni.PostgresRestartArguments;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.host.HostInstances;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The guard, from the output of its scripts and the replies of the REST API to its verdict. */
final class PatroniGuardTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final PatroniSettings SETTINGS =
            new PatroniSettings(Duration.ZERO, Duration.ZERO, TIMEOUT, Duration.ZERO, true);
    private static final Disruption.Target UNIT = new Disruption.Unit("patroni.service");
    private static final Disruption.Target HOST = new Disruption.WholeHost();
    private static final ServiceMember.Situation PLAN =
            new ServiceMember.Situation(ServiceMember.Purpose.PLAN, true, List.of(), List.of());
    private static final String DELAY = "setting recovery_min_apply_delay = '1h'\n";

    private final PatroniGuard guard = new PatroniGuard();
    private final FakeCluster cluster;
    private PatroniSettings access = SETTINGS;
    private Optional<Record> arguments = Optional.empty();

    private final GuardSettings settings = new GuardSettings() {
        @Override
        public <R extends Record> R fromVariables(Class<R> type, String host) {
            return type.cast(type.isInstance(access) ? access : new PatroniGuardSettings(1, Duration.ZERO));
        }

        @Override
        public Optional<Record> taskArguments(String host) {
            return arguments;
        }
    };

    PatroniGuardTest() throws IOException {
        cluster = new FakeCluster();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private List<ServiceMember> members(HostAccess host, Disruption.Target target) throws Exception {
        List<Disruption.Target> targets = List.of(target);
        return guard.affectedMembers(
                host, targets, settings, host.run(guard.detection(host.name(), targets, settings)));
    }

    private ServiceMember member(HostAccess host) throws Exception {
        return members(host, UNIT).getFirst();
    }

    /** Summarizes the verdicts on stopping a, b and c. */
    private String verdicts() throws Exception {
        List<String> verdicts = new ArrayList<>();
        for (HostAccess host : List.of(cluster.a, cluster.b, cluster.c)) {
            verdicts.add(
                    switch (member(host).canSpare(host, PLAN)) {
                        case GuardVerdict.Allowed _ -> "yes";
                        case GuardVerdict.Denied denied -> denied.remedy().isPresent() ? "switchover" : "no";
                    });
        }
        return String.join(" ", verdicts);
    }

    private static List<String> problems(HostAccess host) throws Exception {
        return new PatroniQuery(host, HostInstances.query(host).processes().getFirst(), SETTINGS)
                .now()
                .problems();
    }

    /** Returns the candidate of the switchover from a, which Patroni rejects. */
    private String candidate() throws Exception {
        access = new PatroniSettings(Duration.ZERO, Duration.ZERO, TIMEOUT, TIMEOUT, true);
        assertThatThrownBy(() -> member(cluster.a).prepare(cluster.a, SpareRules.SWITCHOVER))
                .hasMessageContaining("Patroni answered 400");
        return JsonMapper.shared()
                .readTree(cluster.posts.getLast())
                .path("candidate")
                .asString("");
    }

    @Test
    void the_hosts_of_all_listed_members_count_for_a_reservation() throws Exception {
        cluster.c.listing.put("host", "db3.example").remove("api_url");
        assertThat(member(cluster.b).cluster(cluster.b))
                .contains(new ServiceCluster(3, Set.of("a", "b", "c", "127.0.0.1", "db3.example"), Optional.empty()));

        cluster.b.stop("inactive", "");
        assertThat(members(cluster.b, HOST).getFirst().cluster(cluster.b)).contains(ServiceCluster.UNSHARED);
    }

    @Test
    void a_reload_is_not_guarded() {
        assertThat(guard.survivesReload()).isTrue();
    }

    @Test
    void a_server_without_its_patroni_blocks_a_reboot_but_not_the_start_of_patroni() throws Exception {
        cluster.a.stop("inactive", "server - pg\naffected patroni.service\n");
        assertThat(members(cluster.a, HOST).getFirst().canSpare(cluster.a, PLAN))
                .isInstanceOf(GuardVerdict.Denied.class);
        assertThat(members(cluster.a, UNIT)).isEmpty();

        cluster.a.stop("inactive", "");
        assertThat(members(cluster.a, HOST).getFirst().canSpare(cluster.a, PLAN))
                .isInstanceOf(GuardVerdict.Allowed.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        b async,c async                 |              | switchover yes yes
        b sync,c async                  | b            | switchover no yes
        b sync,c potential              | b, c         | switchover yes yes
        b sync,c sync                   | 2 (*)        | no no no
        b sync,c async,barman potential | b, barman    | switchover yes yes
        b quorum,c quorum               | ANY 1 (b, c) | switchover yes yes
        b quorum,c quorum               | any 2 (*)    | no no no
        b quorum,c quorum               |              | no no no
        """)
    void a_standby_stays_if_commits_would_wait_for_it(String standbys, String names, String verdicts) throws Exception {
        cluster.standbys(standbys.split(",", -1));
        cluster.a.postmaster += "setting synchronous_standby_names = '" + names + "'\n";

        assertThat(verdicts()).isEqualTo(verdicts);
    }

    @Test
    void the_only_manual_synchronous_standby_is_not_promoted() throws Exception {
        cluster.standbys("b sync", "c async");
        cluster.b.listing.putObject("tags").put("failover_priority", 5);

        assertThat(candidate()).isEqualTo("c");
    }

    @Test
    void patroni_decides_what_a_standby_cluster_is() throws Exception {
        cluster.config.put("synchronous_mode", true).put("synchronous_mode_strict", true);
        cluster.config.putObject("standby_cluster").put("host", "");
        cluster.standbys("b sync", "c async");
        cluster.b.listing.put("role", "sync_standby");
        cluster.c.listing.putObject("tags").put("nosync", true);
        assertThat(verdicts()).isEqualTo("no no yes");

        cluster.standbys("b async", "c async");
        cluster.a.listing.put("role", "standby_leader");
        assertThat(verdicts()).isEqualTo("switchover yes yes");
    }

    @Test
    void a_delayed_replica_is_back_and_healthy_once_it_runs() throws Exception {
        ServiceMember member = member(cluster.c);
        cluster.standbys("b async");
        cluster.c.postmaster += "setting recovery_min_apply_delay = '0'\n";
        assertThatThrownBy(() -> member.awaitBack(cluster.c)).hasMessageContaining("c is not streaming");
        assertThat(problems(cluster.a)).containsExactly("c is not streaming");

        cluster.c.postmaster += DELAY;
        assertThat(member.awaitBack(cluster.c)).isTrue();
        assertThat(problems(cluster.a)).isEmpty();

        cluster.c.status.put("state", "stopped");
        assertThat(problems(cluster.a)).containsExactly("PostgreSQL on c is stopped");
    }

    @Test
    void a_stopped_unit_is_down_for_the_targets_that_it_depends_on() throws Exception {
        String stopped = "enabled patroni.service inactive\nuser 0\n";
        ScriptResult affected = new ScriptResult(0, stopped + "affected patroni.service\n", "");

        assertThat(guard.downUnits("a", List.of(UNIT), affected, List.of())).containsExactly("patroni.service");
        assertThat(guard.downUnits(
                        "a", List.of(new Disruption.Unit("cron")), new ScriptResult(0, stopped, ""), List.of()))
                .isEmpty();
    }

    @Test
    void a_delayed_replica_is_never_a_candidate() throws Exception {
        cluster.c.postmaster += DELAY;
        cluster.c.listing.putObject("tags").put("failover_priority", 5);
        assertThat(candidate()).isEqualTo("b");

        cluster.c.status.putObject("xlog").put("received_location", 5000).put("replayed_location", 4000);
        assertThat(verdicts()).isEqualTo("no no yes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4.1.4 | streaming           |                                   | true
        4.1.4 | in archive recovery |                                   | true
        4.1.4 |                     | receiver 9                        | false
        3.0.2 |                     | receiver 9                        | true
        3.0.2 |                     | setting restore_command = 'cp %f' | true
        3.0.2 |                     |                                   | false
        """)
    void a_standby_leader_needs_a_source(String version, String state, String postmaster, boolean healthy)
            throws Exception {
        cluster.a.listing.put("role", "standby_leader");
        cluster.a.status.put("role", "standby_leader").putObject("patroni").put("version", version);
        Optional.ofNullable(state).ifPresent(_ -> cluster.a.status.put("replication_state", state));
        cluster.a.postmaster += postmaster;

        assertThat(problems(cluster.b)).hasSize(healthy ? 0 : 1);
    }

    @Test
    void health_says_if_the_source_of_a_standby_leader_is_unknown() throws Exception {
        cluster.a.listing.put("role", "standby_leader");
        cluster.a.status.put("role", "standby_leader").putObject("patroni").put("version", "3.0.2");
        cluster.a.postmaster += "receiver 9";
        assertThat(health(cluster.b)).doesNotContain("not checked");

        cluster.play.remove(cluster.a);
        assertThat(health(cluster.b)).contains("not checked");
    }

    private static String health(HostAccess host) throws Exception {
        PatroniHealthModule module = new PatroniHealthModule();
        var call = ModuleCall.of(new PatroniHealthArguments(Optional.empty(), SETTINGS));
        var observation = (ObservationMethod.Direct<List<LocalMember>>) module.observe(call);
        return module.result(observation.observer().at(host), call).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        process 7 patroni.service;unreadable /etc/p.yml;user 0                   | true
        enabled patroni.service active;user 0                                    | true
        enabled patroni.service active;user 1000                                 | false
        process 7 patroni.service;unreadable /etc/p.yml;user 0;server - pg       | false
        """)
    void an_unreadable_instance_can_be_repaired_if_it_has_no_server(String lines, boolean allowed) throws Exception {
        ScriptResult detected = new ScriptResult(0, (lines + ";affected patroni.service").replace(';', '\n'), "");

        assertThat(guard.affectedMembers(cluster.b, List.of(UNIT), settings, detected)
                        .getFirst()
                        .canSpare(cluster.b, PLAN))
                .isInstanceOf(allowed ? GuardVerdict.Allowed.class : GuardVerdict.Denied.class);
    }

    @ParameterizedTest
    @CsvSource({"401, authentication", "403, restapi.allowlist"})
    void the_plan_finds_out_that_patroni_would_reject_a_request(int status, String setting) throws Exception {
        cluster.postStatus = status;
        assertThat(verdicts()).isEqualTo("no yes yes");
        assertThat(member(cluster.a).canSpare(cluster.a, PLAN)).asString().contains(setting);

        arguments = Optional.of(new PostgresRestartArguments(true, false, Optional.empty(), SETTINGS));
        assertThat(verdicts()).isEqualTo("no no no");
        assertThat(cluster.posts).containsOnly("{}");
    }

    @Test
    void a_resumed_run_waits_for_the_member_that_was_interrupted() throws Exception {
        Optional<String> clusterId = member(cluster.b).clusterId();
        cluster.b.stop("inactive", "");
        cluster.standbys("c async");
        ServiceMember member = guard.findMember(cluster.b, "patroni.service", clusterId, settings)
                .orElseThrow();
        assertThat(member.clusterId()).isEqualTo(clusterId);
        assertThat(member.awaitBack(cluster.b)).isFalse();

        cluster.b.stop("activating", "");
        assertThatThrownBy(() -> member.awaitBack(cluster.b)).hasMessageContaining("Patroni is not running");

        cluster.b.start();
        assertThatThrownBy(() -> member.awaitBack(cluster.b)).hasMessageContaining("b is not streaming");

        cluster.standbys("b async", "c async");
        assertThat(member.awaitBack(cluster.b)).isTrue();
    }

    @Test
    void a_resumed_run_notices_a_primary_that_lost_its_data() throws Exception {
        ServiceMember member = guard.findMember(
                        cluster.a, "patroni.service", member(cluster.a).clusterId(), settings)
                .orElseThrow();
        assertThat(member.awaitBack(cluster.a)).isTrue();

        cluster.a.status.put("database_system_identifier", "7002");
        assertThatThrownBy(() -> member.awaitBack(cluster.a)).hasMessageContaining("without its previous data");
    }

    /** Returns what an interruption of a host's etcd leads to. */
    private String etcdOutcome(HostAccess host) throws Exception {
        List<ServiceMember> members = members(host, new Disruption.Unit("etcd.service"));
        if (members.isEmpty()) {
            return "unaffected";
        }
        return switch (members.getFirst().canSpare(host, PLAN)) {
            case GuardVerdict.Denied denied -> denied.remedy().isPresent() ? "switchover" : "denied";
            case GuardVerdict.Allowed allowed ->
                allowed.notices().hazards().getFirst().name();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {host: '127.0.0.1:2379', use_proxies: true}                  | switchover         | unaffected
            {hosts: ['localhost:2379'], use_proxies: true}               | switchover         | unaffected
            {proxy: 'http://[::1]:2379'}                                 | switchover         | unaffected
            {host: '10.0.0.1:2379', use_proxies: true}                   | patroni-loses-etcd | unaffected
            {url: 'https://b.example.org:2379', use_proxies: true}       | unaffected         | patroni-loses-etcd
            {host: '10.0.0.10:2379', use_proxies: true}                  | unaffected         | unaffected
            {host: '127.0.0.1:2379'}                                     | unaffected         | unaffected
            {hosts: '127.0.0.1:2379,10.0.0.2:2379', use_proxies: true}   | unaffected         | unaffected
            """)
    void a_primary_does_not_lose_its_only_etcd(String section, String onPrimary, String onReplica) throws Exception {
        List.of(cluster.a, cluster.b, cluster.c).forEach(member -> member.useEtcd(section));

        assertThat(etcdOutcome(cluster.a)).isEqualTo(onPrimary);
        assertThat(etcdOutcome(cluster.b)).isEqualTo(onReplica);
    }

    @Test
    void without_a_successor_that_is_a_hazard_unless_failsafe_mode_is_on() throws Exception {
        cluster.a.useEtcd("{host: '127.0.0.1:2379', use_proxies: true}");
        cluster.standbys();
        assertThat(etcdOutcome(cluster.a)).isEqualTo(PatroniHazards.LOSES_ETCD.name());

        cluster.config.put("failsafe_mode", true);
        assertThat(etcdOutcome(cluster.a)).isEqualTo("unaffected");
    }

    @Test
    void that_hazard_is_accepted_by_its_name() throws Exception {
        cluster.a.useEtcd("{host: '127.0.0.1:2379', use_proxies: true}");
        cluster.standbys();
        ServiceMember primary =
                members(cluster.a, new Disruption.Unit("etcd.service")).getFirst();

        List<Hazard> raised = ((GuardVerdict.Allowed) primary.canSpare(cluster.a, PLAN))
                .notices()
                .hazards();

        assertThat(raised).singleElement().matches(hazard -> !hazard.isAccepted());
        assertThat(raised)
                .map(Acceptances.of(List.of("patroni-loses-etcd"))::applyTo)
                .allMatch(Hazard::isAccepted);
    }
}
