package dev.rappel.e2e.kubernetes;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.kubeadm.KubeadmEtcdHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Changes the etcd of a real control plane. The tests share one cluster, and each leaves it healthy. */
@LabTest
@Tag("versions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class ControlPlaneIT {
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final Path DOWNGRADE = Command.PLAYBOOKS.resolve(TestRoll.DOWN);
    private static final Path RESTART = Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml");
    private static final Path RENEW = Command.PLAYBOOKS.resolve("etcd-renew-certificates.yml");
    private static final String RESTART_ALL = "-eetcd_restart_all=true";

    private static KubernetesSite site;
    private static TestRoll roll;

    @BeforeAll
    static void up() throws Exception {
        site = KubernetesSite.up(LabName.of("kube"), 3);
        roll = site.roll();
        exec(roll, "etcd3", "mv /usr/bin/crictl /root/");
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    /** The plain rename, which is the baseline, pins etcd1's image by digest. etcd3 has no crictl. */
    @Test
    @Order(1)
    void a_downgrade_and_its_rollback_keep_the_api_available() throws Exception {
        Duration plain;
        try (KubernetesClient client = site.client()) {
            exec(roll, "etcd1", """
                image=registry.k8s.io/etcd:3.7.5-0 old=$(pgrep -x etcd)
                pinned=registry.k8s.io/etcd@$(ctr -n k8s.io images ls name==$image | awk 'NR == 2 { print $3 }')
                ctr -n k8s.io images tag $image $pinned
                cd /etc/kubernetes/manifests
                sed "s,$image,$pinned," etcd.yaml > .new && chmod 600 .new && mv .new etcd.yaml
                while [ -d /proc/$old ]; do sleep 1; done
                """);
            site.await("etcd1", "pgrep -x etcd && kubectl get --raw /readyz --request-timeout=3s");
            plain = client.stop().longestUnready();
        }
        String pinned = exec(roll, "etcd1", "cat " + MANIFESTS + "etcd.yaml");
        String target = "-eetcd_target=" + TestSite.NEW;
        String archive = "-eetcd_image_archive="
                + KubeadmEtcdHost.image(site.site().release(TestSite.NEW)).archive();

        assertThat(run(roll, REFUSED, DOWNGRADE, target)).contains("cannot pull registry.k8s.io/etcd:3.6.18-0");
        assertThat(run(roll, REFUSED, DOWNGRADE, "-eetcd_target=3.6.17", archive))
                .contains("does not contain");
        try (KubernetesClient client = site.client()) {
            assertThat(run(roll, 0, DOWNGRADE, target, archive)).contains("guard for Kubernetes", "API servers of");
            roll.assertAllOn("3.6.18");
            KubernetesClient.Report report = client.stop();
            System.out.printf(
                    "API server unready: %s with a plain rename, at most %s in the downgrade%n",
                    plain, report.longestUnready());
            report.assertStayedAvailable();
        }
        try (KubernetesClient client = site.client()) {
            run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.CANCEL));
            roll.assertAllOn("3.7.5");
            client.stop().assertStayedAvailable();
        }
        assertThat(exec(roll, "etcd1", "cat " + MANIFESTS + "etcd.yaml")).isEqualTo(pinned);
    }

    @Test
    @Order(2)
    void a_rolling_restart_keeps_the_api_available() throws Exception {
        try (KubernetesClient client = site.client()) {
            run(roll, 0, RESTART, RESTART_ALL);
            client.stop().assertStayedAvailable();
        }
    }

    @Test
    @Order(3)
    void a_member_is_not_interrupted_while_another_api_server_is_down() throws Exception {
        String before = exec(roll, "etcd1", "pgrep -x etcd");
        Path restart =
                roll.written("restart.yml", "- {hosts: etcd, become: true, tasks: [etcd.start: {always: true}]}");
        exec(roll, "etcd3", "mv " + MANIFESTS + "kube-apiserver.yaml /root/; pkill -KILL -x kube-apiserver || true");
        try {
            site.await("etcd3", "! pgrep -x kube-apiserver");
            String refusal = run(roll, REFUSED, restart, "-l", "etcd1");
            assertThat(refusal).contains("another Kubernetes API server is down");
            assertThat(exec(roll, "etcd1", "pgrep -x etcd")).isEqualTo(before);
            run(
                    roll,
                    0,
                    restart,
                    "-l",
                    "etcd1",
                    "-e",
                    remedy(refusal, "-e (kubernetes_min_ready=\\d)").group(1));
        } finally {
            exec(roll, "etcd3", "mv /root/kube-apiserver.yaml " + MANIFESTS);
            site.awaitReady();
        }
    }

    @Test
    @Order(4)
    void the_roll_stops_if_an_api_server_does_not_return() throws Exception {
        Path playbook = roll.written("freeze.yml", """
            - hosts: etcd
              become: true
              serial: 1
              tasks:
                - shell: {cmd: touch /run/frozen; pkill -STOP -x kube-apiserver, disrupts: kube-apiserver}
            """);
        try {
            var result = roll.rappel("run", playbook, "-y", "-ekubernetes_ready_timeout=8s");
            assertThat(result.ok()).isFalse();
            assertThat(result.out() + result.err()).contains("is not ready after 8s");
        } finally {
            int frozen = 0;
            for (String host : roll.hosts()) {
                frozen += exec(roll, host, "pkill -CONT -x kube-apiserver; ls /run/frozen 2>/dev/null || true")
                                .isEmpty()
                        ? 0
                        : 1;
            }
            site.awaitReady();
            assertThat(frozen).isOne();
        }
    }

    @Test
    @Order(5)
    void a_run_that_is_killed_during_the_swap_is_resumed() throws Exception {
        Path playbook = option("snapshot-count: 9000");
        try (KubernetesClient client = site.client()) {
            var first = roll.begin(playbook);
            site.await("etcd1", "grep snapshot-count=9000 " + MANIFESTS + "etcd.yaml");
            ProcessHandle.current()
                    .children()
                    .filter(child -> child.info().command().orElse("").endsWith("/java"))
                    .forEach(ProcessHandle::destroyForcibly);
            assertThat(first.get().ok()).isFalse();
            var resumed = roll.resume();
            assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
            client.stop().assertStayedAvailable();
        }
        assertThat(exec(roll, "etcd1", "pgrep -ax etcd; ls -A " + MANIFESTS + "; pgrep -a systemd-socket || true"))
                .contains("--snapshot-count=9000")
                .doesNotContain(".rappel-", "systemd-socket");
    }

    private static Path option(String option) throws Exception {
        return roll.written(
                "option.yml",
                "- {hosts: etcd1, become: true, tasks: [etcd.options: {options: {" + option + "}}, etcd.start: {}]}");
    }

    @Test
    @Order(6)
    void a_member_that_crashes_is_rolled_back_with_its_own_log() throws Exception {
        String before = exec(
                roll,
                "etcd1",
                "cp /etc/kubernetes/pki/etcd/ca.crt /root/unmounted.crt; cat " + MANIFESTS + "etcd.yaml");
        assertThat(run(roll, ROLLED_BACK, option("peer-trusted-ca-file: /root/unmounted.crt")))
                .contains("unmounted.crt: no such file");
        assertThat(exec(roll, "etcd1", "cat " + MANIFESTS + "etcd.yaml")).isEqualTo(before);
        site.awaitReady();
    }

    @Test
    @Order(7)
    void a_member_is_restarted_under_an_alarm_unless_its_probe_would_kill_it() throws Exception {
        Path restart =
                roll.written("restart.yml", "- {hosts: etcd1, become: true, tasks: [etcd.start: {always: true}]}");
        exec(roll, "etcd2", """
            cd /etc/kubernetes/manifests; old=$(pgrep -x etcd)
            sed '/startupProbe/,$s,/readyz,/health?serializable=false,' etcd.yaml > .new && mv .new etcd.yaml
            while [ -d /proc/$old ]; do sleep 1; done
            """);
        site.await("etcd2", "pgrep -x etcd");
        site.awaitReady();
        exec(roll, "etcd1", """
            cd /etc/kubernetes/pki/etcd
            curl -fsS --cacert ca.crt --cert server.crt --key server.key https://127.0.0.1:2379/v3/maintenance/alarm \\
              -d '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "1"}'
            """);
        run(roll, 0, restart);
        assertThat(run(roll, REFUSED, RESTART, RESTART_ALL))
                .contains("startupProbe fails during the NOSPACE alarm", "etcd-defrag.yml");
        run(roll, 0, Command.PLAYBOOKS.resolve("etcd-defrag.yml"));
        assertThat(roll.rappel("plan", RESTART, RESTART_ALL).status()).isZero();
    }

    @Test
    @Order(8)
    void plain_reboots_keep_the_api_available() throws Exception {
        Path playbook = roll.written("reboot.yml", "- {hosts: 'etcd1,etcd3', become: true, tasks: [reboot: {}]}");
        try (KubernetesClient client = site.client()) {
            run(roll, 0, playbook);
            client.stop().assertStayedAvailable();
        }
    }

    @Test
    @Order(8)
    void authentication_is_turned_on_and_off_only_with_a_user_for_the_api_server() throws Exception {
        Path auth = Command.PLAYBOOKS.resolve("etcd-auth.yml");
        String users = """
            etcd_auth_enabled: true
            etcd_auth_user: root
            etcd_auth_password: root-word
            etcd_users:
              root: {roles: [root], password: root-word}
            """;
        String variables = "-e@" + roll.written("users.yml", users);
        assertThat(run(roll, REFUSED, auth, variables))
                .contains("the API server on etcd1", "etcd has no user kube-apiserver-etcd-client");
        roll.written("users.yml", users + "  kube-apiserver-etcd-client: {roles: [root], no_password: true}");
        try (KubernetesClient client = site.client()) {
            run(roll, 0, auth, variables);
            exec(roll, "etcd1", "kubectl create configmap with-authentication");
            assertThat(run(roll, 0, Command.PLAYBOOKS.resolve("etcd-health.yml"), variables))
                    .doesNotContain("cannot use etcd");
            run(roll, 0, auth, variables, "-eetcd_auth_enabled=false");
            exec(roll, "etcd1", "kubectl delete configmap with-authentication");
            client.stop().assertStayedAvailable();
        }
    }

    /** Last, because the lab's own tools do not know the new CA. */
    @Test
    @Order(9)
    void a_change_of_ca_keeps_the_api_available() throws Exception {
        Path files = Files.createDirectories(roll.directory().resolve("certificates"));
        String directory = "-eetcd_certificates=" + files;
        String drop = "-eetcd_drop_old_authority=true";
        CertificateAuthority ca =
                CertificateAuthority.create(roll.directory().resolve("new-ca"), KeyFormat.PKCS8, Clock.systemUTC());
        Files.copy(ca.ca(), files.resolve("ca.crt"));
        Files.writeString(files.resolve("ca.key"), "");
        for (String host : roll.hosts()) {
            issue(ca, files.resolve(host), "server", roll.host(host).address());
            issue(ca, files.resolve(host), "peer", roll.host(host).address());
        }
        assertThat(run(roll, REFUSED, RENEW, directory)).contains("the API server would be cut off", "127.0.0.1");
        for (String host : roll.hosts()) {
            issue(ca, files.resolve(host), "server", roll.host(host).address(), "127.0.0.1");
        }
        try (KubernetesClient client = site.client()) {
            assertThat(run(roll, 0, RENEW, directory)).contains("not used: ca.key", "kube-apiserver restart");
            run(roll, 0, RENEW, directory, "--accept=etcd-certificate-loses-name"); // localhost, and the host's name
            assertThat(run(roll, REFUSED, RENEW, directory, drop))
                    .contains("apiserver-etcd-client.crt is still signed by the old CA");
            issue(ca, files, "apiserver-etcd-client");
            issue(ca, files, "healthcheck-client");
            run(roll, 0, RENEW, directory);
            run(roll, 0, RENEW, directory, drop);
            client.stop().assertStayedAvailable();
        }
        assertThat(roll.rappel("plan", RENEW, directory, drop, "--detailed-exitcode")
                        .status())
                .isZero();
        run(roll, 0, Command.PLAYBOOKS.resolve("etcd-clean-up.yml"));
        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "cat /etc/kubernetes/pki/etcd/ca.crt"))
                    .isEqualTo(Files.readString(ca.ca()).strip());
            assertThat(exec(roll, host, "find /etc/kubernetes -name '*rappel*'"))
                    .isEmpty();
        }
    }

    private static void issue(CertificateAuthority ca, Path directory, String name, String... addresses)
            throws Exception {
        var identity = ca.issue(name, addresses.length == 0 ? List.of(name) : List.of(addresses), ca.newKey());
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(name + ".crt"), identity.certificate());
        Files.writeString(directory.resolve(name + ".key"), identity.key());
    }
}
