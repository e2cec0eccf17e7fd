package dev.rappel.e2e.etcd.containers;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Advice for kubeadm's static pods. */
final class PodAdviceIT extends ContainedAdviceScenario {

    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    PodAdviceIT() throws Failure {
        super(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.KUBEADM), SupportTable.Column.POD);
    }

    @Test
    void stray_manifests_are_removed_one_host_at_a_time() throws Exception {
        for (String host : List.of("etcd1", "etcd3")) {
            String process = Operator.exec(roll, host, "pgrep -x etcd");
            Operator.exec(
                    roll,
                    host,
                    "cp %1$s %1$s.bak; while kill -0 %2$s 2>/dev/null; do sleep 0.2; done"
                            .formatted(MANIFEST, process));
            roll.assertAllOn(TestSite.OLD.toString());
        }
        String command = Operator.remedy(
                        Operator.run(roll, 0, HEALTH), "etcd1, etcd3: do not restart it.*?(rappel exec [^']*'[^']*')")
                .group(1);

        LocalCommand.Result removed = new Command(roll.directory())
                .run(AdviceFollower.arguments(command.replace("HOSTS", "etcd1,etcd3")
                        .replace("INVENTORY", roll.inventory().toString())));

        assertThat(removed.status()).as(removed.out() + removed.err()).isZero();
        assertThat(Operator.run(roll, 0, HEALTH)).doesNotContain("do not restart it");
    }

    @Test
    void a_broken_manifest_is_named() throws Exception {
        Operator.exec(
                roll,
                "etcd3",
                "cp %1$s /root/good.yaml; echo '- flag' >> %1$s; while pgrep -x etcd; do sleep 0.5; done"
                        .formatted(MANIFEST));

        assertThat(followAdvice(new AdviceFollower.Person() {
                    @Override
                    public void follow(String finding, String instruction) throws Exception {
                        assertThat(finding + instruction)
                                .contains(MANIFEST, "not valid YAML")
                                .doesNotContain("etcd.service");
                        Operator.exec(roll, "etcd3", "cp /root/good.yaml " + MANIFEST);
                    }
                }))
                .isOne();
    }

    @Test
    void a_member_that_has_lost_its_data_is_replaced() throws Exception {
        Operator.exec(roll, "etcd3", "kill -KILL $(pgrep -x etcd); rm -r /var/lib/etcd/member");
        TimeUnit.SECONDS.sleep(5);

        assertThat(Operator.run(roll, REFUSED, HEALTH)).doesNotContain("etcd.service", "journalctl -u etcd");
        assertThat(followAdvice(new AdviceFollower.Person() {})).isPositive();
    }

    @Test
    void kubeadm_renews_the_certificates_without_a_restart() throws Exception {
        String refusal = Operator.run(roll, REFUSED, Command.PLAYBOOKS.resolve("etcd-issue-certificates.yml"));
        String certificate = "cat /etc/kubernetes/pki/etcd/server.crt";
        String before = Operator.exec(roll, "etcd1", certificate);
        Map<String, String> pids = processes();

        // The lab has no API server, and kubeadm must not look for its configuration elsewhere.
        String renew = Operator.remedy(refusal, "`(kubeadm certs renew NAME)`").group(1)
                + " --config /etc/kubernetes/kubeadm.yaml";
        for (String name : List.of("etcd-server", "etcd-peer", "etcd-healthcheck-client")) {
            assertThat(refusal).contains(name);
            Operator.exec(roll, "etcd1", renew.replace("NAME", name));
        }

        assertThat(Operator.exec(roll, "etcd1", certificate)).isNotEqualTo(before);
        assertThat(Operator.run(roll, 0, HEALTH)).doesNotContain("do not restart");
        assertThat(processes()).isEqualTo(pids);
    }

    @Test
    void commands_that_move_the_manifest_keep_the_quorum() throws Exception {
        String away =
                "- hosts: etcd\n  become: true\n  tasks:\n    - command: mv %s /root/away.yaml\n".formatted(MANIFEST);
        String back = "    - command: mv /root/away.yaml %s\n".formatted(MANIFEST);
        Map<String, String> before = processes();
        assertThat(Operator.run(roll, REFUSED, roll.written("away.yml", away))).contains("etcd would lose its quorum");

        Operator.run(roll, 0, roll.written("back.yml", away + back), "--ansible");

        assertThat(processes().entrySet()).doesNotContainAnyElementsOf(before.entrySet());
    }

    private Map<String, String> processes() throws Exception {
        Map<String, String> pids = new TreeMap<>();
        for (String host : roll.hosts()) {
            pids.put(host, Operator.exec(roll, host, "pgrep -x etcd"));
        }
        return pids;
    }

    @Test
    void a_gateway_in_a_pod_is_no_member_and_a_probe_without_a_listener_is_a_warning() throws Exception {
        Map<String, String> before = processes();
        Path gateway = roll.written("gateway.yaml", """
                apiVersion: v1
                kind: Pod
                metadata: {name: etcd-gateway}
                spec:
                  hostNetwork: true
                  containers:
                  - name: gateway
                    image: registry.k8s.io/etcd:3.7.5-0
                    command: [etcd, gateway, start, "--endpoints=127.0.0.1:2379", "--listen-addr=127.0.0.1:23790"]
                """);
        String play = "- {hosts: etcd1, become: true, tasks: [%s]}";
        String path = MANIFEST.replace(".yaml", "-gateway.yaml");

        assertThat(Operator.run(
                        roll,
                        0,
                        roll.written("add.yml", play.formatted("copy: {src: %s, dest: %s}".formatted(gateway, path)))))
                .doesNotContain("guard for etcd");
        assertThat(Operator.run(roll, 0, HEALTH)).doesNotContain("do not restart");
        Operator.run(
                roll, 0, roll.written("remove.yml", play.formatted("file: {path: %s, state: absent}".formatted(path))));
        Operator.exec(roll, "etcd1", "timeout 60 sh -c 'while pgrep -f \"^etcd gateway\"; do sleep 1; done'");
        assertThat(processes()).isEqualTo(before);

        assertThat(Operator.plan(
                        roll,
                        roll.written(
                                "port.yml",
                                play.formatted(
                                        "replace: {path: %s, regexp: ':2381', replace: ':2382'}".formatted(MANIFEST)))))
                .contains("asks port 2381");
    }
}
