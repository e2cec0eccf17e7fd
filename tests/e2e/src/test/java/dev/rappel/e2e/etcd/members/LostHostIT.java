package dev.rappel.e2e.etcd.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host is switched off in the middle of a run, and never returns. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class LostHostIT {
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");

    private static final String RESTART = """
        - hosts: etcd
          become: true
          serial: 1
          tasks:
            - shell:
                cmd: if [ -e /run/doomed ]; then touch /run/waiting; sleep 600; fi; systemctl restart etcd
                disrupts: etcd
        """;

    @Test
    void its_reservation_ends_with_its_membership_and_the_run_goes_on_without_it() throws Exception {
        TestSite site = TestSite.up(LabName.of("lost"), 5, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(5, TestSite.NEW));
            roll.lead("etcd5");
            Operator.exec(roll, "etcd2", "touch /run/doomed");
            FutureTask<LocalCommand.Result> run = roll.begin(
                    roll.written("restart.yml", RESTART), "--reconnect", "1s", "-e", "rappel_reservation_timeout=45s");
            roll.until(
                    run, () -> roll.host("etcd2").exec("test -e /run/waiting").ok());
            HostFaults.inject(site.host("etcd2"), new HostFault.Kill());
            String resume = Operator.remedy(run.get().out(), "rappel (resume \\S+ -l) '!etcd2'")
                            .group(1) + " !etcd2";

            LocalCommand.Result health = roll.rappel("run", HEALTH);
            assertThat((health.out() + health.err()).replaceAll("\\s+", " "))
                    .contains("gone silent", "release the reservation");

            assertThat(rappel(roll, resume + " -y", 3).replaceAll("\\s+", " "))
                    .contains("bring etcd2 back", "remove its member");

            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-replace-member.yml"), "-e", "etcd_remove=etcd2");

            assertThat(rappel(roll, resume + " -y", 0))
                    .contains("Left out: etcd2.")
                    .doesNotContain("gone silent");
            assertThat(Operator.exec(roll, "etcd1", "ls /run/lock")).doesNotContain("rappel-claim");
        } finally {
            site.down();
        }
    }

    @Test
    void a_restore_that_is_resumed_without_it_keeps_the_writes_since() throws Exception {
        TestSite site = TestSite.up(LabName.of("lost"), 3, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
            Operator.run(roll, 0, roll.written("take.yml", RecoveryIT.TAKE));
            String snapshot = "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
            roll.killAt(
                    "\"play_started\".*\"Kubernetes\"",
                    RESTORE,
                    "-e",
                    snapshot,
                    "-e",
                    "etcd_restore_while_serving=true");
            Operator.run(roll, 0, roll.written("wait.yml", "[{hosts: etcd, become: true, tasks: [etcd.serving: {}]}]"));
            assertThat(roll.cluster().etcdctl("put", "k", "later").ok()).isTrue();
            HostFaults.inject(site.host("etcd1"), new HostFault.Kill());
            String run = Operator.remedy(rappel(roll, "status", 0), "rappel resume (\\S+)")
                    .group(1);
            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-replace-member.yml"), "-e", "etcd_remove=etcd1");
            // Without a quorum, only the record of the restore shows that the cluster has served.
            Operator.exec(roll, "etcd3", "systemctl stop etcd");

            assertThat(rappel(roll, "resume -y -l !etcd1 " + run, 0)).contains("Left out: etcd1.");

            assertThat(Operator.exec(roll, "etcd2", "etcdctl get k --print-value-only"))
                    .isEqualTo("later");
        } finally {
            site.down();
        }
    }

    private static String rappel(TestRoll roll, String arguments, int status) throws Exception {
        LocalCommand.Result result = new Command(roll.directory()).run(List.of(arguments.split(" ")));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
