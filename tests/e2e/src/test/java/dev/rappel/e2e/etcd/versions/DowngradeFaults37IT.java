package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.release.Release;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Faults during a downgrade from 3.7 to 3.6, and runs that start from a partial downgrade. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class DowngradeFaults37IT {
    private static TestSite site;

    private final List<LoadClient> loadClients = new ArrayList<>();

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    /** Every acknowledged write must survive, whatever the fault. */
    @AfterEach
    void nothing_acknowledged_is_lost() throws Exception {
        for (LoadClient clients : loadClients) {
            LoadReport report = clients.stop();
            clients.close();
            System.out.println(report.text());
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    @Test
    void a_binary_that_fails_on_the_second_member_is_rolled_back_and_cancel_restores_3_7() throws Exception {
        TestRoll roll = three();
        roll.lead("etcd3");
        cannotServe(roll.host("etcd2"), "3.6");

        LocalCommand.Result run = roll.run();

        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(8);
        assertThat(run.out() + run.err())
                .contains("etcd2", "open /etc/etcd/pki/server-key.pem: no such file or directory");
        assertThat(roll.rolled(1)).containsExactly("etcd1");
        assertThat(roll.versions()).isEqualTo(Map.of("etcd1", "3.6.18", "etcd2", "3.7.5", "etcd3", "3.7.5"));
        assertThat(roll.cluster().status().isHealthy()).isTrue();
        assertThat(roll.cluster().etcdctl("put", "still", "here").ok()).isTrue();

        LocalCommand.Result cancel = roll.rappel("run", Command.PLAYBOOKS.resolve(TestRoll.CANCEL), "-y");

        assertThat(cancel.status()).as(cancel.out() + cancel.err()).isZero();
        roll.assertAllOn(OLD.toString());
        assertThat(roll.cluster().etcdctl("get", "still").out()).isEqualTo("still\nhere\n");
    }

    /** The typical reason to cancel: one member is down, and the others still have a quorum. */
    @Test
    void cancel_brings_back_a_member_that_did_not_survive_its_swap() throws Exception {
        TestRoll roll = three();
        roll.lead("etcd3");
        assertThat(roll.cluster().etcdctl("downgrade", "enable", "3.6.0").ok()).isTrue();
        roll.storageIs("3.6.0");
        LabHost first = roll.host("etcd1");
        first.put(site.release(NEW).etcd(), "/usr/local/bin/etcd", "0755", "root:root");
        first.exec("truncate -s 3M /usr/local/bin/etcd; systemctl restart etcd");
        assertThat(roll.cluster().status().isHealthy()).isFalse();

        LocalCommand.Result cancel = roll.rappel(
                "run",
                Command.PLAYBOOKS.resolve(TestRoll.CANCEL),
                "-y",
                "-e",
                "etcd_old_archive=" + site.release(OLD).archive());

        assertThat(cancel.status()).as(cancel.out() + cancel.err()).isZero();
        roll.assertAllOn(OLD.toString());
    }

    /** The member stops between plan and run; the run detects it before changing anything. */
    @Test
    void a_member_that_died_since_the_plan_is_named_and_nothing_is_touched() throws Exception {
        TestRoll roll = three();
        assertThat(roll.plan("--out", "plan.json").status()).isZero();
        roll.host("etcd3").exec("systemctl stop etcd");
        Map<String, String> before = roll.processes();

        LocalCommand.Result run = roll.runSaved("plan.json");

        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(4);
        assertThat(run.out()).containsPattern("etcd is not running on etcd3|etcd3: etcd is not running");
        assertThat(roll.processes()).isEqualTo(before);
        assertThat(roll.host("etcd1").exec("test -e /var/lib/rappel/etcd").ok()).isFalse();
    }

    @Test
    void a_member_that_dies_before_the_first_stop_keeps_all_others_running() throws Exception {
        TestRoll roll = three();
        roll.lead("etcd3");
        FutureTask<LocalCommand.Result> run = roll.begin(waiting(roll));
        roll.until(run, () -> roll.isRolling());
        // With etcd2 down, stopping another member would lose the quorum.
        roll.host("etcd2").exec("systemctl stop etcd");
        Map<String, String> before = roll.processes();
        roll.host("etcd1").exec("touch /run/go");

        assertNothingStopped(roll, run.get(), "etcd2", before);
        assertThat(roll.rolled(1)).isEmpty();
    }

    @Test
    void a_member_that_dies_between_two_batches_keeps_the_others_running() throws Exception {
        TestRoll roll = three();
        roll.lead("etcd3");
        roll.host("etcd1").exec("touch /run/go");
        FutureTask<LocalCommand.Result> run = roll.begin(waiting(roll));
        roll.until(run, () -> !roll.rolled(1).isEmpty());
        roll.host("etcd1").exec("systemctl stop etcd");
        Map<String, String> before = roll.processes();
        roll.host("etcd2").exec("touch /run/go");

        assertNothingStopped(roll, run.get(), "etcd1", before);
        assertThat(roll.rolled(1)).containsExactly("etcd1");
    }

    private static void assertNothingStopped(
            TestRoll roll, LocalCommand.Result run, String dead, Map<String, String> before) throws Exception {
        assertThat(run.status()).as(run.out() + run.err()).isNotZero();
        assertThat(run.out()).contains("unhealthy: " + dead);
        assertThat(roll.processes()).isEqualTo(before);
        for (String host : roll.hosts()) {
            String installed =
                    roll.host(host).exec("/usr/local/bin/etcd --version").out();
            assertThat(installed).as(host).contains(roll.rolled(1).contains(host) ? "3.6.18" : "3.7.5");
        }
    }

    /**
     * One member was downgraded manually after the downgrade was enabled, and all members have a
     * feature gate that exists only in 3.7.
     */
    @Test
    void a_partial_manual_downgrade_is_completed_and_a_feature_gate_is_translated() throws Exception {
        TestRoll roll = underLoad(site.cluster(ClusterSpec.of(3, OLD)
                .tls(TlsMode.mutual(KeyFormat.SEC1))
                .flag("feature-gates", "FastLeaseKeepAlive=true")));
        roll.lead("etcd3");
        assertThat(roll.cluster().etcdctl("downgrade", "enable", "3.6.0").ok()).isTrue();
        roll.storageIs("3.6.0");
        Release release = site.release(NEW);
        LabHost first = roll.host("etcd1");
        first.put(release.etcd(), "/usr/local/bin/etcd", "0755", "root:root");
        first.put(release.etcdctl(), "/usr/local/bin/etcdctl", "0755", "root:root");
        first.put(release.etcdutl().orElseThrow(), "/usr/local/bin/etcdutl", "0755", "root:root");
        LocalCommand.Result restarted = first.exec("""
            sed -i 's/ *--feature-gates=FastLeaseKeepAlive=true//' /etc/systemd/system/etcd.service
            systemctl daemon-reload
            systemctl restart etcd
            """);
        assertThat(restarted.ok()).as(restarted.err()).isTrue();
        Map<String, String> before = roll.processes();

        LocalCommand.Result plan = roll.plan("--out", "plan.json", "-v");
        assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
        assertThat(plan.out()).contains("2 restarts", "FastLeaseKeepAlive");
        LocalCommand.Result run = roll.runSaved("plan.json");

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        roll.assertAllOn(NEW.toString());
        Map<String, String> after = roll.processes();
        assertThat(after).containsEntry("etcd1", before.get("etcd1"));
        assertThat(after.get("etcd2")).isNotEqualTo(before.get("etcd2"));
        for (String host : roll.hosts()) {
            assertThat(roll.host(host)
                            .exec("tr '\\0' ' ' </proc/$(pidof etcd)/cmdline")
                            .out())
                    .startsWith("/usr/local/bin/etcd")
                    .doesNotContain("FastLeaseKeepAlive");
        }
    }

    /** The shipped playbook, modified to wait on each host until {@code /run/go} exists. */
    private static Path waiting(TestRoll roll) throws Exception {
        return roll.changed("    - name: Replace the binary\n", """
                - name: Wait for the test's signal
                  wait_for:
                    path: /run/go

                - name: Replace the binary
            """);
    }

    private TestRoll three() throws Exception {
        return underLoad(site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8))));
    }

    /** Starts clients that read and write until the test ends. */
    private TestRoll underLoad(TestRoll roll) throws Exception {
        loadClients.add(LoadClient.start(roll.load("counted/").perSecond(TestRoll.RATE)));
        return roll;
    }

    /**
     * Hides the server key whenever etcd of this minor version starts, and restores it for any
     * other.
     */
    private static void cannotServe(LabHost host, String minor) throws Exception {
        host.putText("""
            [Service]
            ExecStartPre=+/bin/sh -c 'cd /etc/etcd/pki && if /usr/local/bin/etcd --version | grep -q "etcd Version: %s"; then mv server-key.pem gone.pem; else ! test -e gone.pem || mv gone.pem server-key.pem; fi'
            """.formatted(minor), "/etc/systemd/system/etcd.service.d/zz-test.conf", "0644", "root:root");
        LocalCommand.Result reloaded = host.exec("systemctl daemon-reload");
        assertThat(reloaded.ok()).as(reloaded.err()).isTrue();
    }
}
