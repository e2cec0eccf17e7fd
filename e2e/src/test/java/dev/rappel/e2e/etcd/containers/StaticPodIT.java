package dev.rappel.e2e.etcd.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.kubeadm.KubeadmEtcdHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs the ordinary playbooks against static pods with kubeadm's manifests. */
@LabTest
@Tag("versions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class StaticPodIT {
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    private static TestSite site;
    private static TestRoll roll;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("pod"), 3, HostOptions.standard());
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.KUBEADM));
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    private static LocalCommand.Result playbook(String verb, String name, String... arguments) throws Exception {
        return roll.rappel(verb, Command.PLAYBOOKS.resolve(name), arguments);
    }

    /** The arguments that select a version, whose image comes from a local archive. */
    private static String[] to(EtcdVersion version, String... more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "-e",
                "etcd_target=" + version,
                "-e",
                "etcd_image_archive="
                        + KubeadmEtcdHost.image(site.release(version)).archive()));
        arguments.addAll(Arrays.asList(more));
        return arguments.toArray(String[]::new);
    }

    private static void assertSucceeds(LocalCommand.Result result) {
        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }

    @Test
    @Order(1)
    void a_downgrade_and_its_rollback_lose_no_write() throws Exception {
        LabHost host = roll.host("etcd1");
        String before = host.exec("cat " + MANIFEST).out();
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("pod/").perSecond(TestRoll.RATE))) {
            assertSucceeds(playbook("run", TestRoll.DOWN, to(TestSite.NEW, "-y")));
            roll.assertAllOn("3.6.14");
            assertThat(playbook("run", "etcd-health.yml").out())
                    .containsPattern("etcd2 +3.6.14 +(leader|follower) .*d\n");
            assertSucceeds(playbook("plan", TestRoll.DOWN, to(TestSite.NEW, "--detailed-exitcode")));
            assertThat(host.exec("cat " + MANIFEST).out()).isEqualTo(before.replace("etcd:3.7.1-0", "etcd:3.6.14-0"));

            assertSucceeds(playbook("run", TestRoll.CANCEL, "-y"));
            roll.assertAllOn("3.7.1");
            report = clients.stop();
        }
        assertThat(host.exec("cat " + MANIFEST).out()).isEqualTo(before);
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    /** The edit, its rollback and its undo each restart the pod. */
    @Test
    @Order(2)
    void an_edit_of_the_manifest_interrupts_one_member_at_a_time() throws Exception {
        String edit = """
            - hosts: etcd
              become: true
              tasks:
                - lineinfile: {path: %s, insertafter: '^    - etcd$', line: '    - %s'}
            """;
        String before = roll.host("etcd1").exec("cat " + MANIFEST).out();
        roll.lead("etcd2");
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("edit/").perSecond(TestRoll.RATE))) {
            var edited = roll.rappel("run", roll.written("edit.yml", edit.formatted(MANIFEST, "--max-wals=7")), "-y");
            assertSucceeds(edited);
            assertThat(edited.out()).contains("guard for etcd");
            assertEveryMemberRuns("--max-wals=7", true);

            var undone = new Command(roll.directory()).run(List.of("undo", "--yes"));
            assertSucceeds(undone);
            assertEveryMemberRuns("--max-wals=7", false);

            var broken = roll.rappel(
                    "run",
                    roll.written("broken.yml", edit.formatted(MANIFEST, "--no-such-flag")),
                    "-y",
                    "-e",
                    "etcd_waive_checks=options");
            assertThat(broken.status()).isNotZero();
            assertThat(broken.out() + broken.err()).contains("--no-such-flag (" + MANIFEST, "rolled back");
            assertEveryMemberRuns("--no-such-flag", false);

            var removal = roll.rappel(
                    "plan",
                    roll.written(
                            "remove.yml",
                            "- hosts: etcd\n  become: true\n  tasks:\n    - file: {path: " + MANIFEST
                                    + ", state: absent}\n"));
            assertThat(removal.out() + removal.err()).contains("etcd would lose its quorum");
            report = clients.stop();
        }
        assertThat(roll.host("etcd1").exec("cat " + MANIFEST).out()).isEqualTo(before);
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    @Test
    void a_reboot_is_judged_by_the_live_manifest_and_not_by_a_leftover_draft() throws Exception {
        String play = "- {hosts: etcd1, become: true, tasks: [%s]}\n";
        assertSucceeds(roll.rappel(
                "run",
                roll.written("draft.yml", play.formatted("etcd.options: {options: {trusted-ca-file: /missing.crt}}")),
                "-y"));
        try {
            var start = roll.rappel("plan", roll.written("start.yml", play.formatted("etcd.start: {}")));
            assertThat(start.out()).contains("/missing.crt");
            var reboot = roll.rappel("plan", roll.written("reboot.yml", play.formatted("reboot: {}")));
            assertThat(reboot.out()).contains("guard for etcd").doesNotContain("/missing.crt");
        } finally {
            assertSucceeds(new Command(roll.directory()).run(List.of("undo", "--yes")));
        }
    }

    private static void assertEveryMemberRuns(String flag, boolean expected) throws Exception {
        for (String host : roll.hosts()) {
            String command = roll.host(host).exec("pgrep -ax etcd").out();
            assertThat(command).as(host).contains("--data-dir");
            assertThat(command.contains(flag)).as(command).isEqualTo(expected);
        }
    }

    /** One static pod and two systemd units. */
    @Test
    @Order(3)
    void a_mixed_cluster_is_downgraded_in_one_roll() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.cluster().moveToKubelet("etcd2", site.release(TestSite.OLD), ProgressListener.NO_OP);
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("mixed/").perSecond(TestRoll.RATE))) {
            assertSucceeds(playbook("run", TestRoll.DOWN, to(TestSite.NEW, "-y")));
            report = clients.stop();
        }
        roll.assertAllOn("3.6.14");
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    /** The run completes although the host reboots during the member's restart. */
    @Test
    @Order(4)
    void a_member_whose_host_boots_meanwhile_comes_back() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.KUBEADM));
        roll.lead("etcd3");
        var run = roll.begin(Command.PLAYBOOKS.resolve(TestRoll.DOWN), to(TestSite.NEW));
        LabHost first = roll.host("etcd1");
        String boot = first.exec("cat /proc/1/stat").out();
        String process = first.exec("pgrep -x etcd").out();
        roll.until(run, () -> !first.exec("pgrep -x etcd").out().equals(process));
        first.exec("systemctl reboot");
        LocalCommand.Result result = run.get();
        assertThat(first.exec("cat /proc/1/stat").out()).isNotEqualTo(boot);
        assertSucceeds(result);
        roll.assertAllOn("3.6.14");
    }

    /** A process with the API server's name makes the restart use the bridge. */
    @Test
    @Order(3)
    void a_restart_says_when_the_bridge_does_not_work() throws Exception {
        String proxy = "/lib/systemd/systemd-socket-proxyd";
        for (String host : List.of("etcd1", "etcd2")) {
            roll.host(host)
                    .exec(
                            "cp /bin/sleep /opt/kube-apiserver; systemd-run --collect --unit=apiserver /opt/kube-apiserver 600");
        }
        roll.host("etcd2").exec("mount --bind /bin/false " + proxy);
        try {
            var restarted = playbook("run", "etcd-rolling-restart.yml", "-y", "-e", "etcd_restart_all=true");
            assertSucceeds(restarted);
            assertThat(restarted.out().lines().filter(line -> line.contains("the API server had no etcd endpoint")))
                    .singleElement()
                    .asString()
                    .contains("etcd2", "systemd-socket-proxyd could not reach");
            assertThat(roll.host("etcd1")
                            .exec("journalctl -u rappel-etcd-bridge")
                            .out())
                    .contains("rappel-etcd-bridge.sh");
        } finally {
            roll.host("etcd2").exec("systemctl stop apiserver; umount " + proxy);
            roll.host("etcd1").exec("systemctl stop apiserver");
        }
    }
}
