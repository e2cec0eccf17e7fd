package dev.rappel.e2e.etcd.setup;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.CHANGE_ADDRESS;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.ENABLE_TLS;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.ISSUE;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.RENEW;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.REQUIRE_TLS;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Turns TLS on and moves all members under the counting client, on each minor version and in each unit style. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class ClusterUrlsIT {
    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    static List<Arguments> clusters() {
        EtcdVersion v35 = new EtcdVersion(3, 5, 37);
        return Seed.sample(
                3,
                List.of(
                        Arguments.of(TestSite.NEW, ConfigStyle.FILE),
                        Arguments.of(ReleaseStore.LAST_34, ConfigStyle.FLAGS),
                        Arguments.of(TestSite.NEW, ConfigStyle.DEBIAN),
                        Arguments.of(v35, ConfigStyle.ENV),
                        Arguments.of(TestSite.OLD, ConfigStyle.WRAPPER),
                        Arguments.of(v35, ConfigStyle.DROPIN),
                        Arguments.of(TestSite.OLD, ConfigStyle.FLAGS)));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void no_write_is_lost_and_members_restart_one_at_a_time(EtcdVersion version, ConfigStyle style) throws Exception {
        assumeTrue(
                !version.equals(ReleaseStore.LAST_34)
                        || ReleaseStore.ofThisUser()
                                .obtain(version, ReleaseArch.current(), ProgressListener.NO_OP)
                                .isPresent(),
                "etcd 3.4.45 is not available; see docs/reference/lab.md");
        TestRoll roll = site.cluster(ClusterSpec.of(3, version).style(style));
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, ISSUE);

        assertThat(runUnder(urls.load("plain/", "http", 0), roll, ENABLE_TLS))
                .contains("https://" + urls.address("etcd1", 0) + ":2379", REQUIRE_TLS);
        urls.assertPeersAt("https", 0);
        assertThat(urls.etcdctl("etcd1", "endpoint status --cluster")).doesNotContain("https://");

        assertThat(runUnder(urls.load("tls/", "https", 0), roll, ENABLE_TLS, "-e", REQUIRE_TLS))
                .contains("connected now");
        urls.assertClientsNeedCertificates();
        assertThat(urls.etcdctl("etcd1", "member list")).doesNotContain("http://");

        urls.assign(1, roll.hosts());
        assertThat(run(roll, REFUSED, CHANGE_ADDRESS))
                .contains("etcd-issue-certificates.yml", "etcd-renew-certificates.yml");
        run(roll, 0, ISSUE);
        urls.assertIssuedFor(1);
        run(roll, 0, RENEW);
        runUnder(urls.load("moved/", "https", 0, 1), roll, CHANGE_ADDRESS);
        urls.assertPeersAt("https", 1);

        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, """
                    p=$(systemctl show -p MainPID --value etcd)
                    cat /proc/$p/cmdline /proc/$p/environ /etc/etcd/*.y*ml 2>/dev/null | tr '\\0' '\\n'
                    """))
                    .as("options of " + host)
                    .contains(urls.address("etcd2", 1) + ":2380")
                    .doesNotContain(urls.address(host, 0) + ":", urls.address("etcd2", 0) + ":");
        }
        assertThat(Outage.assertOneAtATime(roll)).hasSize(4 * roll.hosts().size());
        assertThat(run(roll, 0, ENABLE_TLS))
                .as("without the variable, nothing is reopened")
                .contains("No changes");
        assertThat(run(roll, 0, CHANGE_ADDRESS)).contains("No changes");
    }

    @Test
    void an_old_release_moves_but_does_not_share_its_port_with_tls() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, Playbook34.TOO_OLD).style(ConfigStyle.DEBIAN));
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, ISSUE);
        assertThat(run(roll, REFUSED, ENABLE_TLS)).contains("may lock plain clients out", "etcd-patch.yml");

        urls.assign(1, roll.hosts());
        runUnder(urls.load("moved/", "http", 0, 1), roll, CHANGE_ADDRESS);
        urls.assertPeersAt("http", 1);
        assertThat(Outage.assertOneAtATime(roll)).hasSameSizeAs(roll.hosts());
    }

    private static String runUnder(LoadSpec load, TestRoll roll, Path playbook, String... arguments) throws Exception {
        try (LoadClient clients = LoadClient.start(load)) {
            String output = run(roll, 0, playbook, arguments);
            LoadReport report = clients.stop();
            System.out.println(report.text());
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            return output;
        }
    }
}
