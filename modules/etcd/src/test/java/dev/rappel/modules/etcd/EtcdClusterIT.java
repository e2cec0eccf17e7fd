package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabFault;
import dev.rappel.lab.LabFaults;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.DowngradeAction;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.report.HealthArguments;
import dev.rappel.modules.etcd.cluster.report.HealthModule;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.Rounds;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Queries three 3.7 members with TLS and SEC1 keys over SSH. */
@Tag("modules")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class EtcdClusterIT {
    /** Arguments: the unit name, the client URL, then any other etcd flags. */
    private static final String OTHER = """
        systemctl stop 'etcd-other-*'
        rm -rf /var/lib/other && mkdir -p /var/lib/other && cd /var/lib/other || exit
        key() { openssl req "$@" -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes; }
        key -x509 -keyout ca-key.pem -out ca.pem -subj /CN=authority -days 20 || exit
        for n in server client; do
          key -keyout $n-key.pem -out $n.csr -subj /CN=$n
          printf 'extendedKeyUsage=%sAuth\\nsubjectAltName=IP:127.0.0.1\\n' $n > $n.ext
          openssl x509 -req -in $n.csr -CA ca.pem -CAkey ca-key.pem -CAcreateserial \\
            -extfile $n.ext -out $n.pem -days 20 || exit
        done
        unit=$1 url=$2
        shift 2
        systemd-run -q --unit "$unit" -p Type=notify -p WorkingDirectory=/var/lib/other \\
          /usr/local/bin/etcd --data-dir=data --listen-client-urls="$url" --advertise-client-urls="$url" \\
          --listen-peer-urls=http://127.0.0.1:12380 --initial-advertise-peer-urls=http://127.0.0.1:12380 \\
          --initial-cluster=default=http://127.0.0.1:12380 "$@"
        """;

    private static TestCluster cluster;
    private static int others;

    @BeforeAll
    static void up() throws Exception {
        cluster = new TestCluster(
                LabName.of("etcd-cluster"),
                ClusterSpec.of(3, new EtcdVersion(3, 7, 5)).tls(TlsMode.mutual(KeyFormat.SEC1)));
        cluster.lab().requireCluster().settle(Duration.ofMinutes(2));
    }

    @AfterAll
    static void down() throws Exception {
        cluster.close();
    }

    @Test
    @Order(1)
    void every_member_is_found_on_its_host_by_its_own_configuration() throws Exception {
        ClusterState state = new Etcd(first(), MemberAccess.DEFAULTS).survey();
        assertThat(state.unresponsive()).isEmpty();
        assertThat(ClusterHealthCheck.findings(state)).isEmpty();
        assertThat(state.listed()).hasSize(3);
        assertThat(state.leader()).isPresent();
        assertThat(state.answered()).allSatisfy(a -> {
            assertThat(a.status().version()).isEqualTo("3.7.5");
            assertThat(a.clusterVersion()).isEqualTo("3.7.0");
            assertThat(a.status().storage()).contains("3.7.0");
            assertThat(a.status().downgrade()).isPresent();
        });
    }

    @Test
    @Order(2)
    void calls_without_generated_stubs_work() throws Exception {
        try (EtcdClient rpc = new Etcd(first(), MemberAccess.DEFAULTS).client()) {
            assertThat(rpc.authStatus()).isEqualTo(AuthStatus.OFF);
            rpc.downgrade(DowngradeAction.VALIDATE, "3.6", EtcdClient.CALL_TIMEOUT);
            assertThatThrownBy(() -> rpc.downgrade(DowngradeAction.VALIDATE, "3.4", EtcdClient.CALL_TIMEOUT))
                    .isInstanceOfSatisfying(
                            Failure.class, f -> assertThat(f.why()).contains("invalid downgrade target version"));
            long revision = rpc.put("a key", "a value", EtcdClient.CALL_TIMEOUT);
            assertThat(rpc.linearizableRead(EtcdClient.CALL_TIMEOUT)).isEqualTo(revision);
            assertThat(rpc.countKeys()).isEqualTo(1);
            assertThat(rpc.hash(revision, EtcdClient.CALL_TIMEOUT).revision()).isEqualTo(revision);
        }
    }

    @Test
    @Order(3)
    void a_certificate_from_another_ca_is_reported() throws Exception {
        MemberAccess wrong = new MemberAccess(
                "etcd",
                Optional.empty(),
                Optional.of(java.nio.file.Path.of("/etc/ssl/certs/ca-certificates.crt")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        try (EtcdClient rpc = new Etcd(first(), wrong).client()) {
            assertThatThrownBy(rpc::status).isInstanceOfSatisfying(Failure.class, f -> {
                assertThat(f.why()).contains("untrusted CA");
                assertThat(f.help()).contains("cacert");
            });
        }
    }

    @Test
    @Order(4)
    void the_guard_allows_a_follower_but_not_the_leader_or_a_second_member() throws Exception {
        ClusterState state = new Etcd(first(), MemberAccess.DEFAULTS).survey();
        String leader = state.leader().map(MemberReport::host).orElseThrow();
        HostAccess follower = cluster.hosts().stream()
                .filter(h -> !h.name().equals(leader))
                .findFirst()
                .orElseThrow();
        HostAccess third = cluster.hosts().stream()
                .filter(h -> !h.name().equals(leader) && !h.name().equals(follower.name()))
                .findFirst()
                .orElseThrow();
        assertThat(ClusterStates.verdict(new Etcd(follower, MemberAccess.DEFAULTS).survey(), follower.name()))
                .isInstanceOf(GuardVerdict.Allowed.class);
        assertThat(ClusterStates.verdict(state, leader)).isInstanceOf(GuardVerdict.Denied.class);
        cluster.machine(third.name()).exec("systemctl stop etcd");
        try {
            assertThat(ClusterStates.verdict(new Etcd(follower, MemberAccess.DEFAULTS).survey(), follower.name()))
                    .isInstanceOfSatisfying(
                            GuardVerdict.Denied.class,
                            denied -> assertThat(denied.why()).contains(third.name()));
            assertThat(ClusterProblem.seen(
                            ClusterHealthCheck.findings(new Etcd(follower, MemberAccess.DEFAULTS).survey())))
                    .contains(third.name() + ": etcd is not running");
        } finally {
            cluster.machine(third.name()).exec("systemctl start etcd");
        }
    }

    @Test
    @Order(5)
    void a_connection_is_valid_only_until_the_member_restarts() throws Exception {
        try (EtcdClient rpc = new Etcd(first(), MemberAccess.DEFAULTS).client()) {
            var _ = rpc.status();
            assertThat(rpc.isOriginalConnection()).isTrue();
            cluster.machine(first().name()).exec("systemctl restart etcd");
            rpc.resetBackoff();
            var _ = rpc.status();
            assertThat(rpc.isOriginalConnection()).isFalse();
        }
        try (EtcdClient reconnected = new Etcd(first(), MemberAccess.DEFAULTS).client()) {
            var _ = reconnected.status();
            assertThat(reconnected.isOriginalConnection()).isTrue();
        }
    }

    /** A member keeps the hash of a compaction until it restarts. */
    @Test
    @Order(6)
    void data_is_compared_even_without_writes_since_a_compaction() throws Exception {
        LabCluster etcd = cluster.lab().requireCluster();
        try (EtcdClient rpc = new Etcd(first(), MemberAccess.DEFAULTS).client()) {
            rpc.put("a key", "again", EtcdClient.CALL_TIMEOUT);
            long newest = rpc.put("a key", "and again", EtcdClient.CALL_TIMEOUT);
            assertThat(etcd.etcdctl("compaction", "--physical", Long.toString(newest))
                            .ok())
                    .isTrue();
        }
        cluster.machine(first().name()).exec("systemctl restart etcd");
        etcd.settle(Duration.ofMinutes(2));
        new DataComparator(new Etcd(first(), MemberAccess.DEFAULTS))
                .hashes(new HashSettings(Duration.ofSeconds(30), ImpactSettings.DEFAULTS))
                .requireAgreement(Failure.Kind.FAILED);
    }

    /** A partitioned member rejoins shortly after the network heals. */
    @Test
    @Order(11)
    @Timeout(120)
    void the_cluster_is_healthy_right_after_a_partition_heals() throws Exception {
        LabFaults faults = new LabFaults(cluster.lab());
        LabFault cut = LabFault.of("cut-peers", Optional.empty());
        String leader = new Etcd(first(), MemberAccess.DEFAULTS)
                .survey()
                .leader()
                .map(MemberReport::host)
                .orElseThrow();
        HealthModule health = new HealthModule();
        ModuleCall<HealthArguments> call = ModuleCall.of(
                new HealthArguments(Duration.ZERO, false, false, false, false, false, true, MemberAccess.DEFAULTS));
        faults.inject(leader, cut);
        try {
            while (new Etcd(first(), MemberAccess.DEFAULTS)
                    .survey()
                    .on(leader)
                    .filter(MemberReport.Answered::isHealthy)
                    .isPresent()) {
                first().pause(Duration.ofMillis(100));
            }
        } finally {
            faults.undo(leader, cut);
        }
        assertThat(Rounds.diff(first(), health, call)).isInstanceOf(Change.None.class);
    }

    /** Starts a single-member cluster in a separate unit on the first host. */
    private static void other(String... flags) throws Exception {
        others++;
        String[] arguments = Stream.concat(Stream.of(other()), Stream.of(flags)).toArray(String[]::new);
        assertThat(cluster.machine(first().name()).exec(OTHER, arguments).ok()).isTrue();
    }

    /** A new name each time, because a unit's process details are cached briefly. */
    private static String other() {
        return "etcd-other-" + others;
    }

    private static void assertQueryable() throws Exception {
        try (EtcdClient rpc = new Etcd(first(), unit(other())).client()) {
            assertThat(rpc.status().version()).isEqualTo("3.7.5");
            assertThat(rpc.clusterVersion()).isNotEmpty();
        }
    }

    private static MemberAccess unit(String name) {
        return new MemberAccess(
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    @Order(7)
    void a_member_with_auto_tls_can_be_queried() throws Exception {
        other("https://[::]:12379", "--auto-tls");
        assertQueryable();
    }

    @Test
    @Order(8)
    void a_member_with_a_host_whitelist_can_be_queried() throws Exception {
        other("http://127.0.0.1:12379", "--host-whitelist=etcd.example");
        assertQueryable();
    }

    @Test
    @Order(9)
    void a_member_with_a_server_only_certificate_is_queried_with_its_client_certificate() throws Exception {
        other(
                "https://127.0.0.1:12379",
                "--cert-file=server.pem",
                "--key-file=server-key.pem",
                "--client-cert-file=client.pem",
                "--client-key-file=client-key.pem",
                "--client-cert-auth",
                "--trusted-ca-file=ca.pem");
        assertQueryable();
        assertThat(CertificateExpiryCheck.expiring(first(), unit(other()), Duration.ofDays(30)))
                .hasSize(3)
                .allSatisfy(one -> assertThat(one).contains("expires at"));
    }

    @Test
    @Order(10)
    void a_wrong_unit_name_suggests_the_right_one() {
        assertThatThrownBy(() -> new Etcd(first(), unit("etcd-member")).client())
                .isInstanceOfSatisfying(Failure.class, f -> {
                    assertThat(f.why()).startsWith("there is no unit etcd-member");
                    assertThat(f.help()).contains("-e etcd_unit=etcd");
                });
    }

    private static HostAccess first() {
        return cluster.hosts().getFirst();
    }
}
