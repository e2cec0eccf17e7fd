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
import java.util.List;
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
}
