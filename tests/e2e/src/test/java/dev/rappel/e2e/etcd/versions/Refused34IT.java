package dev.rappel.e2e.etcd.versions;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Playbook34;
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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Downgrades from 3.5 to 3.4 that are refused with a reason while the cluster keeps serving. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class Refused34IT {

    private static TestSite site;
    private static TestRoll roll;
    private static Release old;

    @BeforeAll
    static void up(TestSite shared) throws Exception {
        old = Playbook34.release(Playbook34.TOO_OLD);
        site = shared;
        roll = site.cluster(ClusterSpec.of(3, Playbook34.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    private static LocalCommand.Result run(Path playbook, String target, String... more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-y", "-e", "etcd_target=" + target));
        arguments.addAll(Arrays.asList(more));
        return roll.rappel("run", playbook, Playbook34.to(old, arguments.toArray(String[]::new)));
    }

    /** Three reasons of three kinds: the target, the cluster, one member's configuration. */
    @Test
    void an_old_patch_authentication_and_an_untranslatable_flag_are_reported_together() throws Exception {
        LabHost second = roll.host("etcd2");
        second.putText("""
            [Service]
            Environment=ETCD_PEER_CLIENT_CERT_FILE=/etc/etcd/pki/client.pem
            """, "/etc/systemd/system/etcd.service.d/zz-test.conf", "0644", "root:root");
        second.exec("systemctl daemon-reload");
        etcdctl("user", "add", "root", "--new-user-password=pw");
        etcdctl("user", "grant-role", "root", "root");
        etcdctl("auth", "enable");
        try {
            String before = roll.untouched();
            LocalCommand.Result run = run(Playbook34.SHIPPED, "3.4.31");
            assertThat(run.status()).isEqualTo(REFUSED);
            assertThat(run.out() + run.err())
                    .contains("3.4.31 is too old a patch of 3.4")
                    .contains("use 3.4.32 or newer")
                    .contains("authentication is enabled, and a password that is set while")
                    .contains("etcdctl auth disable")
                    .contains("etcd2: ETCD_PEER_CLIENT_CERT_FILE=/etc/etcd/pki/client.pem"
                            + " (/etc/systemd/system/etcd.service.d/zz-test.conf): etcd"
                            + " 3.4 cannot use separate certificates")
                    .contains("change or remove the option by hand", "do one host at a time");
            assertThat(roll.untouched()).isEqualTo(before);
        } finally {
            etcdctl("--user=root:pw", "auth", "disable");
            etcdctl("user", "delete", "root");
            second.exec("rm /etc/systemd/system/etcd.service.d/zz-test.conf");
            second.exec("systemctl daemon-reload");
        }
    }

    private static void etcdctl(String... arguments) throws Exception {
        LocalCommand.Result result = roll.cluster().etcdctl(arguments);
        assertThat(result.ok()).as(result.err()).isTrue();
    }

    /** 3.5 members do not report an enabled downgrade, and exit once one member runs 3.4. */
    @Test
    void a_downgrade_enabled_on_3_5_is_detected_and_the_suggested_command_cancels_it() throws Exception {
        LabHost first = roll.host("etcd1");
        String tool = "/usr/local/bin/etcdctl";
        first.put(Playbook34.release(TestSite.NEW).etcdctl(), tool, "0755", "root:root");
        try {
            unanswered("downgrade", "enable", "3.4");
            LocalCommand.Result refused = plan();
            assertThat(refused.out() + refused.err())
                    .contains("the cluster: a downgrade is enabled")
                    .contains("etcdctl downgrade cancel");
            assertThat(refused.status()).isEqualTo(REFUSED);
            unanswered("downgrade", "cancel");
            // The plan now gets past the preflight checks, to a binary that is too old to start.
            assertThat(plan().out())
                    .doesNotContain("a downgrade is enabled")
                    .contains("3.4.23 cannot start on 3.5 data");
        } finally {
            first.put(Playbook34.release(Playbook34.OLD).etcdctl(), tool, "0755", "root:root");
        }
    }

    /**
     * 3.5 applies the request but never responds; either the client or the server times out first.
     */
    private static void unanswered(String... arguments) throws Exception {
        assertThat(roll.cluster().etcdctl(arguments).err())
                .containsAnyOf("context deadline exceeded", "request timed out");
    }

    private static LocalCommand.Result plan() throws Exception {
        return roll.rappel("plan", Playbook34.SHIPPED, Playbook34.to(old, "--no-save", "-e", "etcd_any_patch=true"));
    }

    /** The new binary validates the new options before the old one is stopped. */
    @Test
    void a_binary_that_rejects_its_options_is_detected_before_anything_is_stopped() throws Exception {
        Map<String, String> before = roll.processes();
        LocalCommand.Result run =
                run(Playbook34.SHIPPED, "3.4.23", "-e", "etcd_any_patch=true", "-e", "etcd_waive_checks=version");
        assertThat(run.status()).isEqualTo(FAILED);
        assertThat(run.out() + run.err())
                .contains("etcd 3.4.23 rejects the new options")
                .contains("flag provided but not defined: -next-cluster-version-compatible");
        assertThat(roll.processes()).isEqualTo(before);
        assertThat(roll.cluster().status().isHealthy()).isTrue();
    }

    /**
     * Without {@code next-cluster-version-compatible}, 3.4 exits on 3.5 data. The first member is
     * only restarted, so the second is the first to get the new binary.
     */
    @Test
    void a_3_4_that_cannot_start_on_3_5_data_is_rolled_back_before_the_member_is_stopped() throws Exception {
        roll.lead("etcd3");
        Map<String, String> before = roll.processes();
        Path playbook = roll.written("turns.yml", Playbook34.turnByTurn());
        Path iterations = roll.written("turns-inventory.yml", """
            etcd:
              hosts:
                etcd1: {turn: restart, restart_anyway: true}
              vars: {turn: replace, restart_anyway: false}
            """);
        LocalCommand.Result run;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("refused/").perSecond(TestRoll.RATE))) {
            run = run(playbook, "3.4.23", "-i", iterations.toString(), "-e", "etcd_any_patch=true");
            report = clients.stop();
        }
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(ROLLED_BACK);
        assertThat(run.out() + run.err())
                .contains("cannot start on 3.5 data without next-cluster-version-compatible")
                .contains("etcd-downgrade-3.5-to-3.4.yml");
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        assertThat(roll.rolled(1)).containsExactly("etcd1");
        assertThat(roll.cluster().status().isHealthy()).isTrue();
        assertThat(roll.versions().values()).containsOnly("3.5.37");
        assertThat(roll.leader()).isEqualTo("etcd3");
        Map<String, String> after = roll.processes();
        assertThat(after.get("etcd1")).isNotEqualTo(before.get("etcd1"));
        assertThat(after.get("etcd2")).isEqualTo(before.get("etcd2"));
        assertThat(after.get("etcd3")).isEqualTo(before.get("etcd3"));
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec("/usr/local/bin/etcd --version").out())
                    .as(host)
                    .contains("etcd Version: 3.5.37");
        }
    }
}
