package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** After a refused rollback, fixing the cause and running the same playbook again finishes the upgrade. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class RefusedRollbackIT {
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/zz-test.conf";

    /** Fails the start of 3.7 once the cluster version has risen, until {@code /run/go} exists. */
    private static final String LATE_FAILURE = """
        [Service]
        Restart=no
        ExecStartPost=/bin/sh -c 'test -e /run/go || { until curl -s localhost:2379/version | grep -q cluster...3.7; do sleep 0.2; done; false; }'
        """;

    @Test
    void a_shipped_upgrade_continues_after_the_last_member_failed_on_newer_data(TestSite site) throws Exception {
        TestRoll roll = cluster(site, TestSite.NEW);
        addDropIn(roll, "etcd3", LATE_FAILURE);
        Path upgrade = Command.PLAYBOOKS.resolve("etcd-upgrade-3.6-to-3.7.yml");
        String[] arguments = {"-e", "etcd_archive=" + site.release(TestSite.OLD).archive(), "-e", "etcd_any_patch=true"
        };

        String failed = run(roll, NEEDS_ATTENTION, upgrade, arguments);
        assertThat(failed).contains("the data is already at version 3.7");

        exec(roll, "etcd3", "touch /run/go");
        followRemedy(roll, "etcd3", failed);
        assertUpgraded(roll, TestSite.OLD);
    }

    @Test
    void a_hand_written_upgrade_continues_after_a_later_task_failed(TestSite site) throws Exception {
        TestRoll roll = cluster(site, TestSite.NEW);
        Path upgrade = roll.written("upgrade.yml", """
            - hosts: etcd
              become: true
              serial: 1
              tasks:
                - etcd.stop:
                - etcd.binary: {version: "3.7", archive: "{{etcd_archive}}"}
                - etcd.start:
                - wait_for: {path: /run/go, timeout: 15}
                  when: inventory_hostname == 'etcd3'
            """);
        String[] arguments = {"-e", "etcd_archive=" + site.release(TestSite.OLD).archive(), "-e", "etcd_any_patch=true"
        };

        String failed = run(roll, NEEDS_ATTENTION, upgrade, arguments);
        assertThat(failed).contains("the data is already at version 3.7");

        exec(roll, "etcd3", "touch /run/go");
        followRemedy(roll, "etcd3", failed);
        assertUpgraded(roll, TestSite.OLD);
    }

    @Test
    void an_upgrade_from_an_old_3_4_continues_after_the_first_member_failed(TestSite site) throws Exception {
        EtcdVersion target = new EtcdVersion(3, 5, 37);
        TestRoll roll = cluster(site, Playbook34.TOO_OLD);
        addDropIn(roll, "etcd1", "[Service]\nRestart=no\nExecStartPre=/usr/bin/test -e /run/go\n");
        Path upgrade = Command.PLAYBOOKS.resolve("etcd-upgrade-3.4-to-3.5.yml");
        String[] arguments = {"-e", "etcd_archive=" + site.release(target).archive(), "--accept", "etcd-old-patch"};

        String failed = run(roll, NEEDS_ATTENTION, upgrade, arguments);
        assertThat(failed).contains("no safe rollback from 3.5");

        exec(roll, "etcd1", "touch /run/go");
        followRemedy(roll, "etcd1", failed);
        assertUpgraded(roll, target);
    }

    /** Returns a cluster with one key, in which etcd3 leads and so goes last. */
    private static TestRoll cluster(TestSite site, EtcdVersion version) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, version));
        roll.lead("etcd3");
        assertThat(roll.cluster().etcdctl("put", "kept", "yes").ok()).isTrue();
        return roll;
    }

    /** Adds a drop-in that takes effect at the member's next start. */
    private static void addDropIn(TestRoll roll, String host, String text) throws Exception {
        roll.host(host).putText(text, DROP_IN, "0644", "root:root");
        exec(roll, host, "systemctl daemon-reload");
    }

    /** Starts the unit only if the remedy says so, and resumes the run. */
    private static void followRemedy(TestRoll roll, String host, String output) throws Exception {
        if (remedy(output, "fix the cause .*?resume the run").group().contains("start its unit")) {
            exec(roll, host, "systemctl start etcd");
        }
        var resumed = roll.resume();
        assertThat(resumed.ok()).as(resumed.out() + resumed.err()).isTrue();
    }

    private static void assertUpgraded(TestRoll roll, EtcdVersion version) throws Exception {
        roll.assertAllOn(version.toString());
        assertThat(roll.keys("kept")).isOne();
    }
}
