package dev.rappel.e2e.etcd.containers;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import org.junit.jupiter.api.Test;

/** Advice for containers that a unit creates at each start, as Kubespray's does. */
final class DockerAdviceIT extends ContainedAdviceScenario {

    private static final String SCRIPT = "/usr/local/bin/etcd";

    DockerAdviceIT() throws Failure {
        super(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.DOCKER), SupportTable.Column.CONTAINER);
    }

    @Test
    void a_member_that_has_lost_its_data_is_stopped_through_its_unit_and_added_by_hand() throws Exception {
        Operator.exec(roll, "etcd3", "systemctl stop etcd; rm -r /var/lib/etcd/member");

        assertThat(followAdvice(new AdviceFollower.Person() {
                    @Override
                    public void follow(String finding, String instruction) throws Exception {
                        Operator.exec(
                                roll,
                                "etcd3",
                                Operator.remedy(instruction, "on etcd3, stop the member \\(`(systemctl stop [^`]+)`")
                                        .group(1));
                        String url = roll.cluster().members().getLast().peerUrl();
                        // etcd refuses a change of membership for some seconds after the previous one.
                        Operator.exec(
                                roll,
                                "etcd1",
                                "for i in $(seq 30); do docker exec etcd1 etcdctl member add etcd3 --peer-urls=" + url
                                        + " && exit; sleep 1; done; exit 1");
                        Operator.exec(
                                roll,
                                "etcd3",
                                "sed -i 's/^\\(ETCD_INITIAL_CLUSTER_STATE\\)=.*/\\1=existing/' /etc/etcd.env; systemctl start etcd");
                        roll.assertAllOn(TestSite.OLD.toString());
                    }
                }))
                .isOne();
    }

    @Test
    void a_plan_finds_a_rejected_option_and_a_missing_image() throws Exception {
        String play = """
            - hosts: etcd1
              become: true
              tasks:
                - replace: {path: %s, regexp: '%s', replace: '%s'}
                - systemd: {name: etcd, state: restarted}
            """;

        assertThat(Operator.run(
                        roll,
                        REFUSED,
                        roll.written(
                                "flag.yml",
                                play.formatted(
                                        SCRIPT,
                                        "/usr/local/bin/etcd \\\\",
                                        "/usr/local/bin/etcd --max-wals=many \\\\"))))
                .contains("etcd rejects its options", "many");
        assertThat(Operator.plan(roll, roll.written("image.yml", play.formatted(SCRIPT, ":v3.7.5", ":v3.7.99"))))
                .contains(":v3.7.99 is not on the host");
    }
}
