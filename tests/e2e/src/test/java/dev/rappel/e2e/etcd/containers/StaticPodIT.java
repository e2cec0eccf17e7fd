package dev.rappel.e2e.etcd.containers;

import static dev.rappel.testkit.ExitCodes.PAUSED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.e2e.etcd.starts.StartLab;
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
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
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
            roll.assertAllOn("3.6.18");
            assertThat(playbook("run", "etcd-health.yml").out())
                    .containsPattern("etcd2 +3.6.18 +(leader|follower) .*d\n");
            assertSucceeds(playbook("plan", TestRoll.DOWN, to(TestSite.NEW, "--detailed-exitcode")));
            assertThat(host.exec("cat " + MANIFEST).out()).isEqualTo(before.replace("etcd:3.7.5-0", "etcd:3.6.18-0"));

            assertSucceeds(playbook("run", TestRoll.CANCEL, "-y"));
            roll.assertAllOn("3.7.5");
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
            assertThat(broken.out() + broken.err())
                    .contains("accepted with etcd_waive_checks", "etcd rejects its options", "rolled back")
                    .doesNotContain("etcd.service");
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

    /** The second play fails while the kubelet is stopped, so that its rollback has to start it on a restored manifest. */
    @Test
    @Order(2)
    void a_kubelet_that_applies_an_edit_starts_on_one_host_at_a_time() throws Exception {
        String play = """
            - hosts: %s
              become: true
              tasks:
                - systemd: {name: kubelet, state: stopped}
                - lineinfile: {path: %s, regexp: max-snapshots, insertafter: '^    - etcd$', line: '    - %s'}
                - systemd: {name: kubelet, state: started}
            """;
        String fails = """
                - systemd: {name: kubelet, state: stopped}
                - command: {cmd: "false"}
            """;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("kubelet/").perSecond(TestRoll.RATE))) {
            String output = Operator.run(
                    roll, 0, roll.written("kubelet.yml", play.formatted("etcd", MANIFEST, "--max-snapshots=7")));
            assertThat(output).containsPattern("(?s)kubelet.service +start.{0,200}guard: etcd");
            assertEveryMemberRuns("--max-snapshots=7", true);

            Operator.run(
                    roll,
                    ROLLED_BACK,
                    roll.written("fails.yml", play.formatted("etcd3", MANIFEST, "--max-snapshots=8") + fails));
            assertEveryMemberRuns("--max-snapshots=7", true);
            report = clients.stop();
        }
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    private static Path task(String task) throws Exception {
        return roll.written(
                "task.yml",
                "- hosts: etcd3\n  become: true\n  tasks:\n    - " + task.replace("MANIFEST", MANIFEST) + "\n");
    }

    @Test
    @Order(2)
    void a_backup_is_hidden_from_the_kubelet_and_the_edit_takes_effect() throws Exception {
        Path edit = task(
                "{lineinfile: {path: MANIFEST, insertafter: '^    - etcd$', line: '    - --max-wals=8', backup: true}, register: edit}\n    - debug: {var: edit.backup}");

        String output = Operator.run(roll, 0, edit, "--ansible");

        String backup = Operator.remedy(output, "/etc/kubernetes/manifests/\\.etcd\\.yaml\\.\\S+~")
                .group();
        assertThat(output).doesNotContain("not fully compared");
        assertThat(Operator.exec(roll, "etcd3", "cat '" + backup + "'"))
                .contains("kind: Pod")
                .doesNotContain("--max-wals=8");
        assertThat(Operator.exec(roll, "etcd3", "pgrep -ax etcd")).contains("--max-wals=8");
    }

    @Test
    @Order(2)
    void a_plan_is_blocked_by_a_rejected_option_and_by_an_image_that_cannot_be_pulled() throws Exception {
        assertThat(
                        Operator.run(
                                roll,
                                REFUSED,
                                task(
                                        "lineinfile: {path: MANIFEST, insertafter: '^    - etcd$', line: '    - --max-wals=many'}")))
                .contains("etcd rejects its options");
        assertThat(Operator.run(
                        roll, REFUSED, task("replace: {path: MANIFEST, regexp: ':3.7.5-0', replace: ':3.7.99-0'}")))
                .contains(":3.7.99-0 is not on the host, and cannot be pulled");
    }

    /** The plan cannot know the content behind a link, and the kubelet prefers etcd.yaml to it. */
    @Test
    @Order(2)
    void a_manifest_that_is_not_in_effect_fails_its_task() throws Exception {
        Operator.exec(
                roll, "etcd3", "sed 's/^    - etcd$/&\\n    - --max-snapshots=9/' " + MANIFEST + " > /root/other.yaml");

        assertThat(Operator.run(
                        roll,
                        ROLLED_BACK,
                        task("file: {src: /root/other.yaml, path: /etc/kubernetes/manifests/a.yaml, state: link}")))
                .contains("a.yaml is not in effect");
        roll.assertAllOn("3.7.5");
    }

    @Test
    @Order(5)
    void the_downgrade_to_3_6_survives_a_pause_and_a_member_that_fails() throws Exception {
        pauseFailAndReturn(TestSite.OLD, TestSite.NEW, TestRoll.DOWN, "etcd-back-to-3.7.yml");
    }

    @Test
    @Order(5)
    void the_downgrade_to_3_4_survives_a_pause_and_a_member_that_fails() throws Exception {
        StartLab.assume34IsAvailable();
        pauseFailAndReturn(
                Playbook34.OLD, ReleaseStore.LAST_34, "etcd-downgrade-3.5-to-3.4.yml", "etcd-back-to-3.5.yml");
    }

    private static void pauseFailAndReturn(EtcdVersion from, EtcdVersion target, String down, String back)
            throws Exception {
        roll = site.cluster(ClusterSpec.of(3, from).style(ConfigStyle.KUBEADM));
        roll.lead("etcd3");
        String image = KubeadmEtcdHost.image(site.release(target)).name();
        String archive = "etcd_archive=" + site.release(target).archive();
        try (LoadClient clients = LoadClient.start(roll.load("load/").perSecond(TestRoll.RATE))) {
            Operator.run(roll, PAUSED, Command.PLAYBOOKS.resolve(down), to(target, "-e", archive, "--stop-after", "1"));
            assertThat(roll.versions().values()).containsExactly(target.toString(), from.toString(), from.toString());

            // The image has no etcd, which only the start reveals.
            Operator.exec(
                    roll,
                    "etcd2",
                    "ctr -n k8s.io images tag --force %1$s registry.k8s.io/kept:1; ctr -n k8s.io images tag --force registry.k8s.io/pause:3.10.1 %1$s"
                            .formatted(image));
            LocalCommand.Result failed = roll.resume("-e", "etcd_start_deadline=50s");
            assertThat(failed.status()).as(failed.out() + failed.err()).isEqualTo(ROLLED_BACK);
            assertThat(failed.out() + failed.err())
                    .contains("the kubelet did not start it")
                    .doesNotContain("etcd.service");
            assertThat(roll.versions().values()).containsExactly(target.toString(), from.toString(), from.toString());

            Operator.exec(roll, "etcd2", "ctr -n k8s.io images tag --force registry.k8s.io/kept:1 " + image);
            assertSucceeds(roll.resume("-e", "etcd_start_deadline=3m"));
            roll.assertAllOn(target.toString());
            assertSucceeds(playbook("run", back, "-y"));
            roll.assertAllOn(from.toString());
            LoadReport report = clients.stop();
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    @Test
    @Order(6)
    void a_restore_returns_the_pods_to_a_snapshot() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.KUBEADM));
        assertSucceeds(roll.cluster().etcdctl("put", "key/kept", "yes"));
        Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        assertSucceeds(roll.cluster().etcdctl("put", "key/lost", "yes"));

        Operator.run(
                roll,
                0,
                Command.PLAYBOOKS.resolve("etcd-restore.yml"),
                "-e",
                "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory()),
                "-e",
                "etcd_restore_while_serving=true");

        roll.assertAllOn("3.7.5");
        assertThat(roll.keys("key/")).isOne();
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
        roll.assertAllOn("3.6.18");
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
        roll.assertAllOn("3.6.18");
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
