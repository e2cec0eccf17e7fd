package dev.rappel.e2e.etcd.members;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds and removes members under load. */
@LabTest
@Tag("maintenance")
final class ReplaceMemberIT {
    private static final Path PLAYBOOK = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");

    @Test
    void the_first_host_is_lost_and_replaced_and_the_cluster_grows_and_shrinks() throws Exception {
        TestSite site = TestSite.up(LabName.of("members"), 5, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
            Path certificates = roll.directory().resolve("certs");
            for (String host : List.of("etcd1", "etcd4", "etcd5")) {
                roll.cluster()
                        .pki()
                        .orElseThrow()
                        .issueMember(
                                certificates.resolve(host),
                                host,
                                site.host(host).address());
            }
            LoadReport report;
            try (LoadClient clients = LoadClient.start(roll.load("members/", url(site, "etcd2"), url(site, "etcd3"))
                    .perSecond(TestRoll.RATE))) {
                LabHost lost = site.host("etcd1");
                HostFaults.inject(lost, new HostFault.Kill());
                run(roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4"), certificates, "etcd1");

                HostFaults.undo(lost, new HostFault.Kill());
                LabCluster.wipe(List.of(lost));
                TestRoll all = roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4", "etcd5");
                run(all, certificates, "");
                assertThat(members(roll)).hasSize(5);

                lead(roll, "etcd4");
                assertThat(run(all, certificates, "etcd4,etcd5")).contains("leadership etcd4 →");
                LocalCommand.Result again = rappel("plan", all, certificates, "etcd4,etcd5", "--detailed-exitcode");
                assertThat(again.status()).as(again.out() + again.err()).isZero();
                report = clients.stop();
            }
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(members(roll))
                    .allSatisfy(m -> assertThat(m).contains("started").endsWith("false"))
                    .hasSize(3);
            assertThat(site.host("etcd5").exec("ls /var/lib/etcd").out()).contains("removed-");
        } finally {
            site.down();
        }
    }

    @Test
    @Tag("slow")
    void a_cluster_of_one_moves_to_another_host() throws Exception {
        TestSite site = TestSite.up(LabName.of("move"), 2, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW));
            assertThat(roll.cluster().etcdctl("put", "k", "kept").ok()).isTrue();
            TestRoll alone = roll.withInventoryOf("etcd1");
            LocalCommand.Result last = rappel("plan", alone, roll.directory(), "etcd1", "--detailed-exitcode");
            assertThat(last.status()).as(last.out() + last.err()).isEqualTo(REFUSED);
            assertThat(last.out()).contains("the only voter");

            run(roll.withInventoryOf("etcd1", "etcd2"), roll.directory(), "etcd1");
            LocalCommand.Result read =
                    site.host("etcd2").exec("/usr/local/bin/etcdctl get k; systemctl is-active etcd");
            assertThat(read.out()).contains("kept", "active");
            assertThat(site.host("etcd1").exec("systemctl is-active etcd").out())
                    .doesNotStartWith("active");
        } finally {
            site.down();
        }
    }

    @Tag("slow")
    @Test
    void all_hosts_are_replaced_one_by_one() throws Exception {
        TestSite site = TestSite.up(LabName.of("hardware"), 4, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(
                    ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).withSeparateWal());
            TestRoll all = roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
            URI[] urls = new URI[4];
            for (int i = 0; i < urls.length; i++) {
                String address = site.host("etcd" + (i + 1)).address();
                urls[i] = URI.create("http://" + address + ":2379");
            }
            LoadReport report;
            try (LoadClient clients =
                    LoadClient.start(roll.load("hardware/", urls).perSecond(TestRoll.RATE))) {
                run(all, roll.directory(), "etcd1");
                assertThat(site.host("etcd1")
                                .exec("ls /var/lib/etcd/member.removed-*/wal")
                                .out())
                        .as("the separate WAL is kept with the data")
                        .contains(".wal");
                for (String next : List.of("etcd2", "etcd3")) {
                    // The host that has just left is the new hardware for the next one.
                    LabCluster.wipe(List.of(site.host(next.equals("etcd2") ? "etcd1" : "etcd2")));
                    run(all, roll.directory(), next);
                }
                report = clients.stop();
            }
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(members(roll))
                    .hasSize(3)
                    .noneMatch(m -> m.contains(" etcd3,"))
                    .allMatch(m -> m.endsWith("false"));
        } finally {
            site.down();
        }
    }

    private static URI url(TestSite site, String host) throws Exception {
        return URI.create("https://" + site.host(host).address() + ":2379");
    }

    private static List<String> members(TestRoll roll) throws Exception {
        return roll.cluster().etcdctl("member", "list").out().lines().toList();
    }

    private static void lead(TestRoll roll, String member) throws Exception {
        String id = members(roll).stream()
                .filter(line -> line.contains(", " + member + ","))
                .map(line -> line.substring(0, line.indexOf(',')))
                .findFirst()
                .orElseThrow();
        LocalCommand.Result moved = roll.cluster().etcdctl("move-leader", id);
        assertThat(moved.ok()).as(moved.err()).isTrue();
    }

    private static String run(TestRoll roll, Path certificates, String remove) throws Exception {
        LocalCommand.Result done = rappel("run", roll, certificates, remove, "-y");
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    private static LocalCommand.Result rappel(
            String verb, TestRoll roll, Path certificates, String remove, String option) throws Exception {
        return roll.rappel(
                verb, PLAYBOOK, option, "-e", "etcd_certificates=" + certificates, "-e", "etcd_remove=" + remove);
    }
}
