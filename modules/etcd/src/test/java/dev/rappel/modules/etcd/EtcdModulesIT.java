package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.MemberModules;
import dev.rappel.modules.etcd.change.leadership.LeaderStepDownArguments;
import dev.rappel.modules.etcd.change.leadership.LeaderStepDownModule;
import dev.rappel.modules.etcd.cluster.report.HealthArguments;
import dev.rappel.modules.etcd.cluster.report.HealthModule;
import dev.rappel.modules.etcd.cluster.report.MemberFactsArguments;
import dev.rappel.modules.etcd.cluster.report.MemberFactsModule;
import dev.rappel.modules.etcd.cluster.report.VerifyArguments;
import dev.rappel.modules.etcd.cluster.report.VerifyModule;
import dev.rappel.modules.etcd.job.downgrade.DowngradeArguments;
import dev.rappel.modules.etcd.job.downgrade.DowngradeModule;
import dev.rappel.modules.etcd.job.restore.HostTestRestore;
import dev.rappel.modules.etcd.job.snapshot.SnapshotArguments;
import dev.rappel.modules.etcd.job.snapshot.SnapshotModule;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.testkit.LabName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs each module against a real 3.7 cluster, and checks that it converges. */
@Tag("modules")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class EtcdModulesIT {
    private static TestCluster cluster;

    @BeforeAll
    static void up() throws Exception {
        cluster = new TestCluster(
                LabName.of("etcd-modules"),
                ClusterSpec.of(3, new EtcdVersion(3, 7, 5)).tls(TlsMode.mutual(KeyFormat.PKCS1)));
        cluster.lab().requireCluster().settle(Duration.ofSeconds(60));
    }

    @AfterAll
    static void down() throws Exception {
        cluster.close();
    }

    /** Runs a module as the engine does; true when there was something to do. */
    private static <A extends Record, S> boolean converge(Module<A, S> module, HostAccess host, A args)
            throws Exception {
        ModuleCall<A> call = ModuleCall.of(args);
        Change<S> change = module.diff(observe(module, host, call), call);
        if (change instanceof Change.Some<S> some) {
            for (Act act : some.acts()) {
                call = call.done(module.act(host, call, act));
            }
            assertThat(module.diff(observe(module, host, call), call)).isInstanceOf(Change.None.class);
            return true;
        }
        assertThat(change).isInstanceOf(Change.None.class);
        return false;
    }

    private static <A extends Record, S> S observe(Module<A, S> module, HostAccess host, ModuleCall<A> call)
            throws Exception {
        return switch (module.observe(call)) {
            case ObservationMethod.Direct<S>(var look) -> look.at(host);
            case ObservationMethod.Known<S>(S state) -> state;
            case ObservationMethod.Scripted<S>(var script, var reader) -> reader.read(host.run(script));
        };
    }

    @Test
    @Order(1)
    void members_report_facts_and_the_cluster_is_healthy() throws Exception {
        MemberFactsModule member = new MemberFactsModule();
        int leaders = 0;
        for (HostAccess host : cluster.hosts()) {
            Value.MapValue facts = member.facts(observe(member, host, ModuleCall.of(memberArguments())));
            assertThat(facts.fields().keySet())
                    .containsExactlyInAnyOrderElementsOf(
                            member.spec().facts().stream().map(f -> f.name()).toList());
            if (new Value.Bool(true).equals(facts.fields().get("etcd.is_leader"))) {
                leaders++;
            }
        }
        assertThat(leaders).isEqualTo(1);
        assertThat(converge(new HealthModule(), first(), healthArguments())).isFalse();
    }

    @Test
    @Order(2)
    void a_snapshot_is_saved_privately_and_older_ones_are_pruned(@TempDir Path directory) throws Exception {
        SnapshotArguments args = snapshotArguments(directory.resolve("kept"), 1);
        assertThat(converge(snapshotModule(), first(), args)).isTrue();
        assertThat(converge(snapshotModule(), first(), args)).isTrue();
        try (var files = Files.list(directory.resolve("kept"))) {
            assertThat(files.toList())
                    .hasSize(2)
                    .filteredOn(f -> f.toString().endsWith(".db"))
                    .singleElement()
                    .satisfies(f -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(f)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    @Order(3)
    void only_the_leader_transfers_leadership() throws Exception {
        String leader = leader();
        for (HostAccess host : cluster.hosts()) {
            if (!host.name().equals(leader)) {
                assertThat(converge(new LeaderStepDownModule(), host, leaderArguments()))
                        .isFalse();
            }
        }
        HostAccess leading = cluster.hosts().stream()
                .filter(h -> h.name().equals(leader))
                .findFirst()
                .orElseThrow();
        assertThat(converge(new LeaderStepDownModule(), leading, leaderArguments()))
                .isTrue();
        assertThat(leader()).isNotEqualTo(leader);
    }

    @Test
    @Order(4)
    void a_downgrade_is_enabled_on_every_member_and_cancelled() throws Exception {
        DowngradeModule module = new DowngradeModule();
        DowngradeArguments enabled = downgrade(DowngradeArguments.State.ENABLED, "3.6");
        assertThat(converge(module, first(), enabled)).isTrue();
        ClusterState state = new Etcd(first(), MemberAccess.DEFAULTS).survey();
        assertThat(state.answered())
                .hasSize(3)
                .allSatisfy(a -> assertThat(a.status().storage()).contains("3.6.0"));
        assertThat(converge(module, first(), enabled)).isFalse();

        DowngradeArguments cancelled = downgrade(DowngradeArguments.State.CANCELLED, "3.6");
        assertThat(converge(module, first(), cancelled)).isTrue();
        assertThat(new Etcd(first(), MemberAccess.DEFAULTS).survey().answered()).allSatisfy(a -> {
            assertThat(a.clusterVersion()).isEqualTo("3.7.0");
            assertThat(a.status().storage()).contains("3.7.0");
        });
        assertThat(converge(module, first(), cancelled)).isFalse();
    }

    @Test
    @Order(5)
    void a_downgrade_to_3_4_is_refused_because_it_would_stop_the_members() throws Exception {
        DowngradeModule module = new DowngradeModule();
        ModuleCall<DowngradeArguments> call = ModuleCall.of(downgrade(DowngradeArguments.State.ENABLED, "3.4"));
        assertThat(module.diff(observe(module, first(), call), call)).isInstanceOf(Change.Blocked.class);
    }

    @Test
    @Order(6)
    void verify_accepts_the_running_version_and_reports_another() throws Exception {
        assertThat(converge(new VerifyModule(new MemberDiscovery(BinaryVersionCache.none())), first(), verify("3.7.5")))
                .isFalse();
        VerifyModule module = new VerifyModule(new MemberDiscovery(BinaryVersionCache.none()));
        ModuleCall<VerifyArguments> call = ModuleCall.of(verify("3.6.18"));
        VerifyModule.State state = observe(module, first(), call);
        // The version may still change, so the module waits for it and then times out.
        assertThat(module.diff(state, call)).isInstanceOf(Change.Some.class);
        assertThat(ClusterProblem.seen(state.findings())).contains("runs 3.7.5, not 3.6.18");
        Change.Some<VerifyModule.State> change = (Change.Some<VerifyModule.State>) module.diff(state, call);
        assertThatThrownBy(() -> module.act(first(), call, change.acts().getFirst()))
                .hasMessageContaining("not at 3.6.18")
                .hasMessageContaining("runs 3.7.5");
    }

    @Test
    @Order(7)
    void snapshot_and_verify_fail_while_the_data_of_one_member_differs(@TempDir Path directory) throws Exception {
        try (EtcdClient rpc = new Etcd(first(), MemberAccess.DEFAULTS).client()) {
            rpc.put("honey", "as sweet as ever", EtcdClient.CALL_TIMEOUT);
        }
        String damaged = cluster.hosts().get(1).name();
        cluster.machine(damaged)
                .exec("systemctl stop etcd"
                        + " && sed -i 's/as sweet as ever/as sour as never/' \"$(find /var/lib/etcd -name db)\""
                        + " && systemctl start etcd");
        SnapshotArguments args = snapshotArguments(directory.resolve("kept"), 0);
        assertThatThrownBy(() -> converge(snapshotModule(), first(), args))
                .hasMessageContaining(damaged + ": its data differs from that of ");
        assertThat(directory.resolve("kept")).doesNotExist();
        assertThatThrownBy(() -> converge(
                        new VerifyModule(new MemberDiscovery(BinaryVersionCache.none())), first(), verify("3.7.5")))
                .hasMessageContaining(damaged + ": its data differs from that of ");
    }

    private static SnapshotModule snapshotModule() {
        return new SnapshotModule(new HostTestRestore(new MemberModules().discovery()));
    }

    private static SnapshotArguments snapshotArguments(Path directory, int keep) {
        Duration timeout = Duration.ofMinutes(1);
        return new SnapshotArguments(
                directory,
                "test",
                keep,
                Duration.ZERO,
                0,
                0,
                0,
                "",
                true,
                true,
                true,
                false,
                false,
                timeout,
                timeout,
                MemberAccess.DEFAULTS);
    }

    private static VerifyArguments verify(String version) {
        return new VerifyArguments(
                VersionNumber.parse(version).orElseThrow(),
                0,
                0,
                Optional.empty(),
                Duration.ofSeconds(3),
                true,
                Duration.ofMinutes(1),
                Optional.empty(),
                MemberAccess.DEFAULTS);
    }

    private static String leader() throws Exception {
        return new Etcd(first(), MemberAccess.DEFAULTS)
                .survey()
                .leader()
                .map(MemberReport::host)
                .orElseThrow();
    }

    private static HostAccess first() {
        return cluster.hosts().getFirst();
    }

    private static MemberFactsArguments memberArguments() {
        return new MemberFactsArguments(true, Duration.ofSeconds(20), MemberAccess.DEFAULTS);
    }

    private static HealthArguments healthArguments() {
        return new HealthArguments(
                Duration.ofSeconds(5), false, false, false, false, false, true, MemberAccess.DEFAULTS);
    }

    private static LeaderStepDownArguments leaderArguments() {
        return new LeaderStepDownArguments(VersionNumber.parse("3.6.18"), Optional.empty(), MemberAccess.DEFAULTS);
    }

    private static DowngradeArguments downgrade(DowngradeArguments.State state, String target) {
        return new DowngradeArguments(
                VersionNumber.parse(target), state, Duration.ofSeconds(60), MemberAccess.DEFAULTS);
    }
}
