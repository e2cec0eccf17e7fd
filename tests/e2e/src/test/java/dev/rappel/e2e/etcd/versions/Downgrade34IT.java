package dev.rappel.e2e.etcd.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.maintenance.LeadershipTransferCost;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Downgrades from 3.5 to the last 3.4 under load. Skipped where that 3.4 archive is unavailable;
 * {@link Return34IT}, {@link Refused34IT} and {@link Styles34IT} cover what can be tested without
 * it.
 */
@LabTest
@Tag("versions")
final class Downgrade34IT {
    private static final String LAST = ReleaseStore.LAST_34.toString();

    /** Requests per second, of writers and of readers. */
    private static final int RATE = 300;

    private static TestSite site;
    private static Release last;

    @BeforeAll
    static void up() throws Exception {
        Optional<Release> release =
                ReleaseStore.ofThisUser().obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(
                release.isPresent(),
                () -> "skipped: etcd-v"
                        + LAST
                        + "-linux-amd64.tar.gz is not available; put it and its"
                        + " SHA256SUMS into a directory and set RAPPEL_RELEASES to it");
        last = release.orElseThrow();
        site = TestSite.up(LabName.of("downgrade34"), 5, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    private static ClusterSpec spec(int members) throws Exception {
        return ClusterSpec.of(members, Playbook34.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8));
    }

    @Test
    @Tag("slow")
    void large_v2_data_is_announced_and_survives() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, Playbook34.OLD).flag("enable-v2", "true").flag("snapshot-count", "280"));
        String url = roll.cluster().members().getFirst().clientUrl();
        // The first raft snapshot has most of the 60 MB twice: as keys and in the store's event history.
        assertThat(roll.host("etcd1").exec("""
            { printf value=; head -c 200000 /dev/zero | tr '\\0' x; } > /tmp/value
            curl -fsS --noproxy '*' -X PUT -d @/tmp/value "$1/v2/keys/large/[1-300]" > /dev/null
            """, url).ok()).isTrue();

        LocalCommand.Result run =
                roll.rappel("run", Playbook34.SHIPPED, Playbook34.to(last, "-y", "-e", "etcd_start_deadline=4m"));

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(run.out().replaceAll("\\s+", " "))
                .contains("MB in the newest raft snapshot", "does not contain v2 data; each member needs two minutes")
                .contains("waits up to 4m", "etcd_debugging_mvcc_db_compaction_last");
        roll.assertAllOn(LAST);
        for (var member : roll.cluster().members()) {
            String count = "curl -fsS --noproxy '*' \"$1/v2/keys/large\" | tr , '\\n' | grep -c '\"key\":\"/large/'";
            assertThat(roll.host("etcd1").exec(count, member.clientUrl()).out().strip())
                    .isEqualTo("300");
        }
        LocalCommand.Result health = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-health.yml"));
        assertThat(health.out())
                .contains("is healthy: 3 members")
                .containsPattern("3.4.45 +leader .* 2.1 GB +0 +\\d+ ms");
    }

    @Test
    void three_members_are_downgraded_under_load_and_survive_restarts() throws Exception {
        TestRoll roll = site.cluster(spec(3));
        roll.lead("etcd2");
        LocalCommand.Result plan = roll.rappel("plan", Playbook34.SHIPPED, Playbook34.to(last, "--out", "plan.json"));
        assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
        assertThat(plan.out())
                .contains("+ next-cluster-version-compatible=true", "3.5.37 → " + LAST)
                .contains("3 hosts to change, 3 restarts, 0 blocked");

        LoadSpec load = roll.load("roll/").perSecond(RATE);

        LocalCommand.Result run;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(load)) {
            run = roll.runSaved("plan.json");
            report = clients.stop();
        }
        System.out.println(report.text());
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).contains("3 hosts, 3 changed");
        assertThat(roll.rolled(1)).containsExactly("etcd1", "etcd3", "etcd2");
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        LeadershipTransferCost.assertIsAll(load, report);
        roll.assertAllOn(LAST);
        assertNoChanges(roll);

        // The restart depends on the drop-in that the downgrade left in place.
        for (String name : roll.hosts()) {
            LabHost host = roll.host(name);
            assertThat(host.exec("systemctl show -p Environment etcd").out())
                    .contains("ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE=true");
            restart(roll, host);
        }
        roll.assertAllOn(LAST);
    }

    /** The key format and the use of a separate WAL directory vary with the style. */
    @ParameterizedTest
    @EnumSource(
            value = ConfigStyle.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KUBEADM", "DOCKER", "PODMAN"})
    @Tag("slow")
    void a_single_member_is_downgraded_in_every_configuration_style(ConfigStyle style) throws Exception {
        int index = List.of(ConfigStyle.values()).indexOf(style);
        KeyFormat[] formats = KeyFormat.values();
        ClusterSpec spec =
                ClusterSpec.of(1, Playbook34.OLD).style(style).tls(TlsMode.mutual(formats[index % formats.length]));
        downgrade(index % 2 == 0 ? spec.withSeparateWal() : spec);
    }

    @Test
    @Tag("slow")
    void a_downgrade_is_rolled_back_with_the_binaries_kept_on_the_hosts() throws Exception {
        TestRoll roll = site.cluster(spec(3));
        LocalCommand.Result down = roll.rappel("run", Playbook34.SHIPPED, Playbook34.to(last, "-y"));
        assertThat(down.status()).as(down.out() + down.err()).isZero();
        LocalCommand.Result back;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("back/").perSecond(100))) {
            back = roll.rappel("run", Playbook34.BACK, "-y");
            report = clients.stop();
        }
        assertThat(back.status()).as(back.out() + back.err()).isZero();
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        roll.assertAllOn(Playbook34.OLD.toString());
        assertThat(roll.host("etcd1").exec("systemctl show -p Environment etcd").out())
                .doesNotContain("NEXT_CLUSTER_VERSION_COMPATIBLE");
    }

    @Test
    @Tag("slow")
    void five_members_are_downgraded() throws Exception {
        LoadReport report = downgrade(spec(5));
        assertThat(report.leadership().changes()).isEqualTo(1);
    }

    private static LoadReport downgrade(ClusterSpec spec) throws Exception {
        TestRoll roll = site.cluster(spec);
        LocalCommand.Result run;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("roll/").perSecond(100))) {
            run = roll.rappel("run", Playbook34.SHIPPED, Playbook34.to(last, "-y"));
            report = clients.stop();
        }
        System.out.println(report.text());
        assertThat(run.status()).as(run.out() + run.err()).isZero();
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        roll.assertAllOn(LAST);
        assertNoChanges(roll);
        restart(roll, roll.host("etcd1"));
        return report;
    }

    private static void assertNoChanges(TestRoll roll) throws Exception {
        LocalCommand.Result again =
                roll.rappel("plan", Playbook34.SHIPPED, Playbook34.to(last, "--no-save", "--detailed-exitcode"));
        assertThat(again.status()).as(again.out() + again.err()).isZero();
    }

    private static void restart(TestRoll roll, LabHost host) throws Exception {
        LocalCommand.Result restarted = host.exec("systemctl restart etcd");
        assertThat(restarted.ok()).as(restarted.err()).isTrue();
        roll.leader();
    }
}
