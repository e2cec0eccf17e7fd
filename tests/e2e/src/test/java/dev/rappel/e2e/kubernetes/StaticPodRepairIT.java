package dev.rappel.e2e.kubernetes;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tunes, restores and replaces static pods under a Kubernetes control plane. Each test continues from the last. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class StaticPodRepairIT {
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
    private static final String LOSE_DATA = "kill -KILL $(pgrep -x etcd); rm -rf /var/lib/etcd/member";
    private static final String CORRUPT_DATA =
            "kill -KILL $(pgrep -x etcd); head -c 65536 /dev/urandom > /var/lib/etcd/member/snap/db";
    private static final String ETCDCTL =
            "cd /etc/kubernetes/pki/etcd; /proc/$(pgrep -x etcd)/root/usr/local/bin/etcdctl"
                    + " --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key ";

    private static KubernetesSite kubernetes;
    private static TestRoll roll;

    @BeforeAll
    static void up() throws Exception {
        kubernetes = KubernetesSite.up(LabName.of("repair"), 4);
        roll = kubernetes.roll();
        for (String host : roll.hosts()) {
            exec(roll, host, "rm -f /usr/bin/crictl /usr/local/bin/etcd* /usr/bin/etcd*");
        }
    }

    @AfterAll
    static void down() throws Exception {
        if (kubernetes != null) {
            kubernetes.down();
        }
    }

    @Test
    @Order(1)
    void tuning_skips_the_priorities() throws Exception {
        assertThat(run(roll, 0, Command.PLAYBOOKS.resolve("etcd-tune.yml"), "-e", "tune=disk"))
                .contains("skipped: etcd is a static pod");
    }

    @Test
    @Order(2)
    void a_killed_restore_is_resumed_and_kubernetes_serves_the_snapshot() throws Exception {
        exec(roll, "etcd1", "kubectl create namespace kept");
        run(roll, 0, roll.written("take.yml", RecoveryIT.TAKE));
        exec(roll, "etcd1", "kubectl create namespace lost");
        String snapshot = "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
        assertThat(run(roll, REFUSED, RESTORE, "-e", snapshot)).contains("the cluster is serving");
        String apiServer = exec(roll, "etcd1", "pgrep -x kube-apiserver");
        // Without any data they would bootstrap again, as the lab configures them, and catch up from etcd1.
        exec(roll, "etcd2", CORRUPT_DATA);
        exec(roll, "etcd3", CORRUPT_DATA);

        roll.killAt(
                "\"act_started\".*\"/var/lib/etcd/member\"",
                RESTORE,
                "-e",
                snapshot,
                "--accept",
                "etcd-restore-newer-data");
        var resumed = roll.resume();

        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        kubernetes.awaitReady();
        assertThat(exec(roll, "etcd1", "pgrep -x kube-apiserver")).isNotEqualTo(apiServer);
        for (String host : roll.hosts()) {
            // Resource version 0 is served from the API server's cache.
            assertThat(exec(roll, host, "kubectl get --raw '/api/v1/namespaces?resourceVersion=0'"))
                    .contains("\"kept\"")
                    .doesNotContain("\"lost\"");
            assertThat(exec(roll, host, "ls -A /etc/kubernetes/manifests /etc/systemd/system /run"))
                    .doesNotContain("rappel-stopped", "rappel-etcd-manifest", "rappel-etcd-image");
        }
        assertThat(roll.rappel("plan", RESTORE, "-e", snapshot, "--detailed-exitcode")
                        .status())
                .isZero();
    }

    @Test
    @Order(3)
    void the_first_node_rejoins_after_it_has_bootstrapped_its_own_cluster() throws Exception {
        try (KubernetesClient client = kubernetes.client(List.of(roll.host("etcd2"), roll.host("etcd3")))) {
            // As kubeadm writes it on the first node; the lab names all members.
            exec(
                    roll,
                    "etcd1",
                    "sed 's/\\(--initial-cluster=[^,]*\\),.*/\\1/' %s > /root/etcd.yaml".formatted(MANIFEST));
            exec(roll, "etcd1", "mv /root/etcd.yaml %s; %s".formatted(MANIFEST, LOSE_DATA));
            kubernetes.await("etcd1", "[ $(" + ETCDCTL + "member list | wc -l) = 1 ]");

            String remove =
                    remedy(run(roll, REFUSED, REPLACE), "-e (etcd_remove=\\w+)").group(1);
            run(roll, 0, REPLACE, "-e", remove);
            assertThat(exec(roll, "etcd1", "ls /var/lib/etcd")).contains("member.removed-");
            roll.killAt("\"act_ended\".*added as a learner", REPLACE);
            run(roll, 0, REPLACE);

            assertThat(voters("etcd1")).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
            kubernetes.awaitReady();
            KubernetesClient.Report report = client.stop();
            report.assertStayedAvailable();
            assertThat(report.mostUnready()).as("besides that of etcd1").isZero();
        }
    }

    @Test
    @Order(4)
    void a_member_leaves_only_after_kubeadm_has_added_the_new_node() throws Exception {
        NewNode node = NewNode.install(kubernetes.site(), "etcd4");
        TestRoll four = roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        try (KubernetesClient client = kubernetes.client()) {
            assertThat(run(four, 0, REPLACE)).contains("kubeadm join");
            String blocked = run(four, REFUSED, REPLACE, "-e", "etcd_remove=etcd3");
            assertThat(voters("etcd1")).hasSize(3);

            node.join(roll.host(
                    remedy(blocked, "on (\\w+): `kubeadm token create").group(1)));
            run(four, 0, REPLACE, "-e", "etcd_remove=etcd3");

            assertThat(voters("etcd4")).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd4");
            client.stop().assertStayedAvailable();
        }
        assertThat(four.rappel("plan", REPLACE, "-e", "etcd_remove=etcd3", "--detailed-exitcode")
                        .status())
                .isZero();
    }

    @Test
    @Order(5)
    void a_stopped_pod_returns_with_a_rollback_and_with_a_reboot() throws Exception {
        TestRoll three = roll.withInventoryOf("etcd1", "etcd2", "etcd4");
        String stop = "- hosts: etcd2\n  become: true\n  tasks:\n    - etcd.stop:\n";
        String manifest = exec(roll, "etcd2", "cat " + MANIFEST);
        String process = exec(roll, "etcd2", "pgrep -x etcd");

        var failed = three.rappel("run", roll.written("fail.yml", stop + "    - command: /bin/false\n"), "-y");
        assertThat(failed.status()).isNotZero();
        assertThat(exec(roll, "etcd2", "pgrep -x etcd")).isNotEqualTo(process);

        kubernetes.awaitReady("etcd2");
        run(three, 0, roll.written("stop.yml", stop));
        exec(roll, "etcd2", "if pgrep -x etcd; then exit 1; fi; systemctl --no-block reboot");
        kubernetes.await("etcd2", ETCDCTL + "endpoint health");

        assertThat(exec(roll, "etcd2", "cat " + MANIFEST)).isEqualTo(manifest);
        assertThat(exec(roll, "etcd2", "ls -A /etc/kubernetes/manifests /etc/systemd/system"))
                .doesNotContain("rappel-stopped", "rappel-etcd-manifest");
    }

    private static List<String> voters(String host) throws Exception {
        List<String> names = new ArrayList<>();
        for (String line : exec(roll, host, ETCDCTL + "member list").lines().toList()) {
            if (line.endsWith("false")) {
                names.add(line.split(", ", -1)[2]);
            }
        }
        return names;
    }
}
