package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.change.MemberModules;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.job.availability.AvailabilityArguments;
import dev.rappel.modules.etcd.job.availability.AvailabilityModule;
import dev.rappel.modules.etcd.job.preflight.PreflightArguments;
import dev.rappel.modules.etcd.job.preflight.PreflightModule;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.Waivers;
import dev.rappel.testkit.LabName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Monitors a real cluster while its members are restarted one at a time. */
@Tag("modules")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class AvailabilityIT {
    /** Wipes a member's data, and starts it as a new single-member cluster. */
    private static final String REPLACED = """
        e=$(systemctl show -p ExecStart etcd | sed -n 's/.*argv\\[\\]=\\(.*\\) ; ignore_errors.*/\\1/p')
        name=${e#*--name=} peer=${e#*--initial-advertise-peer-urls=}
        mkdir -p /etc/systemd/system/etcd.service.d
        printf '[Service]\\nExecStart=\\nExecStart=%s\\n' "$(echo "$e" |
          sed "s#--initial-cluster=[^ ]*#--initial-cluster=${name%% *}=${peer%% *}#")" \\
          > /etc/systemd/system/etcd.service.d/alone.conf
        systemctl stop etcd; rm -rf /var/lib/etcd/*; systemctl daemon-reload; systemctl start etcd
        """;

    private static TestCluster cluster;

    @BeforeAll
    static void up() throws Exception {
        cluster = new TestCluster(
                LabName.of("availability"),
                ClusterSpec.of(3, new EtcdVersion(3, 7, 5)).tls(TlsMode.mutual(KeyFormat.SEC1)));
        cluster.lab().requireCluster().settle(Duration.ofSeconds(60));
    }

    @AfterAll
    static void down() throws Exception {
        cluster.close();
    }

    @Test
    @Order(2)
    void member_restarts_are_recorded_and_barely_affect_clients() throws Exception {
        AvailabilityModule module = new AvailabilityModule();
        ModuleCall<AvailabilityArguments> call = ModuleCall.of(arguments());
        HostAccess first = cluster.hosts().getFirst();
        Change<AvailabilityModule.State> change = module.diff(new AvailabilityModule.State(false), call);
        assertThat(change).isInstanceOf(Change.Some.class);
        Value.MapValue given = module.act(
                first,
                call,
                ((Change.Some<AvailabilityModule.State>) change).acts().getFirst());
        assertThat(module.observe(call.done(given)))
                .isEqualTo(new ObservationMethod.Known<>(new AvailabilityModule.State(true)));

        BackgroundTask prober = cluster.beside("availability");
        prober.phase("", "Quiet", "pause", false);
        Thread.sleep(3_000); // an idle phase
        for (HostAccess host : cluster.hosts()) {
            prober.phase(host.name(), "Restarted", "etcd.start", true);
            assertThat(shell(host, "systemctl stop etcd && sleep 1 && systemctl start etcd"))
                    .isZero();
            cluster.lab().requireCluster().settle(Duration.ofSeconds(60));
        }
        HostAccess replaced = cluster.hosts().getLast();
        assertThat(shell(replaced, REPLACED)).isZero();
        Thread.sleep(3_000); // the probe reconnects within two seconds
        try (EtcdClient otherCluster = MemberConnector.openUncached(new Etcd(replaced, MemberAccess.DEFAULTS))) {
            assertThat(otherCluster.countKeys())
                    .as("writes of the probe to another cluster")
                    .isZero();
        }
        Value.MapValue result = prober.end();
        List<String> summary = prober.summary();
        System.out.println(prober.line());
        summary.forEach(System.out::println);

        assertThat(number(result, "probes")).isGreaterThan(100);
        assertThat(result.fields().get("phases")).asString().contains("Quiet");
        assertThat(number(result, "errors")).isLessThan(5); // the leader is restarted too
        assertThat(number(result, "elections")).isBetween(1L, 3L); // the leader was stopped too
        Value.MapValue members =
                (Value.MapValue) Objects.requireNonNull(result.fields().get("longest_gap_of_members_ms"));
        for (HostAccess host : cluster.hosts()) {
            assertThat(number(members, host.name())).isGreaterThan(1_000);
            assertThat(summary).anyMatch(line -> line.startsWith(host.name() + " "));
        }
        assertThat(summary.get(summary.size() - 4)).startsWith("all");
        assertThat(summary.getLast()).startsWith("(failed: ");
        assertThat(number(result, "writes")).isPositive();
    }

    @Test
    @Order(1)
    void preflight_reports_all_blockers_and_none_on_a_healthy_cluster() throws Exception {
        Change<PreflightModule.State> healthy = preflight("3.6.18", "etcd");
        assertThat(healthy).isInstanceOf(Change.Some.class);
        assertThat(((Change.Some<PreflightModule.State>) healthy).acts())
                .extracting(Act::subject)
                .containsExactly("metrics", "API");
        assertThat(preflight("3.5.31", "etcd"))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.why()).contains("1. ", "from 3.7 to 3.5", "3.5.31 is too old"));
        assertThat(preflight("3.6.18", "etcd-elsewhere")).isInstanceOfSatisfying(Change.Blocked.class, blocked -> {
            assertThat(blocked.why()).contains("there is no unit etcd-elsewhere.service");
            assertThat(blocked.help()).endsWith("-e etcd_unit=etcd");
        });
    }

    private static Change<PreflightModule.State> preflight(String to, String unit) throws Exception {
        MemberModules host = new MemberModules();
        PreflightModule module = new PreflightModule(host.discovery(), host.releases());
        ModuleCall<PreflightArguments> call = ModuleCall.of(new PreflightArguments(
                VersionNumber.parse(to).orElseThrow(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                false,
                2.5,
                false,
                false,
                Optional.empty(),
                KeptAuthentication.NO,
                Waivers.NONE,
                new MemberAccess(
                        unit,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                ArchiveOptions.DEFAULT,
                StagingOptions.DEFAULT));
        if (module.observe(call) instanceof ObservationMethod.Direct<PreflightModule.State>(var look)) {
            return module.diff(look.at(cluster.hosts().getFirst()), call);
        }
        throw new AssertionError("expected a direct observation");
    }

    private static int shell(HostAccess host, String line) throws Exception {
        return host.run(Script.of(line, Duration.ofMinutes(1))).status();
    }

    private static long number(Value.MapValue fields, String name) {
        return ((Value.Int) Objects.requireNonNull(fields.fields().get(name))).number();
    }

    private static AvailabilityArguments arguments() {
        return new AvailabilityArguments(
                AvailabilityArguments.State.WATCHED,
                Duration.ofMillis(25),
                true,
                "rappel/availability",
                MemberAccess.DEFAULTS);
    }
}
