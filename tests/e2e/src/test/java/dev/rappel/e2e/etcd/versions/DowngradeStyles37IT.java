package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.Tunnel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Downgrades a single member in each configuration style, behind a jump host. The key format and
 * WAL location vary with the style. The cluster is unavailable while its only member is down, but
 * acknowledged writes must survive.
 */
@LabTest
@Tag("versions")
@Tag("slow")
final class DowngradeStyles37IT {
    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("styles37"), 1, HostOptions.standard().withBehindJump());
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ConfigStyle.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KUBEADM", "DOCKER", "PODMAN"})
    void a_member_behind_a_jump_host_is_downgraded(ConfigStyle style) throws Exception {
        int index = List.of(ConfigStyle.values()).indexOf(style);
        KeyFormat keys = index % 2 == 0 ? KeyFormat.PKCS1 : KeyFormat.SEC1;
        ClusterSpec spec = ClusterSpec.of(1, OLD)
                .style(style)
                .tls(TlsMode.mutual(keys))
                .flag("feature-gates", "FastLeaseKeepAlive=true");
        TestRoll roll = site.cluster(index % 2 == 0 ? spec.withSeparateWal() : spec);
        assertThat(roll.cluster().etcdctl("put", "rope", "anchored").ok()).isTrue();
        assertThat(roll.host("etcd1").behindJump()).isTrue();

        LocalCommand.Result run;
        LoadReport report;
        try (Tunnel tunnel = Tunnel.to(roll.host("etcd1"));
                LoadClient clients =
                        LoadClient.start(roll.load("roll/", tunnel.url()).perSecond(100))) {
            run = roll.run();
            report = clients.stop();
        }

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).contains("FastLeaseKeepAlive");
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        roll.assertAllOn(NEW.toString());
        assertThat(roll.cluster().etcdctl("get", "rope").out()).isEqualTo("rope\nanchored\n");
        assertThat(Outage.of(roll)).hasSize(1);
    }
}
