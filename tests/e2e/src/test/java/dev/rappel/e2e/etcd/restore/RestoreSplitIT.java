package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Playbooks stop if their hosts hold a cluster and one that was restored from it, and their advice ends that. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class RestoreSplitIT {
    private static final String SPLIT = "split by a restore";
    private static final String FROM_OLD = " was restored from cluster \\w+ on etcd1, etcd2 \\(takes writes\\)";
    private static final String RESTART =
            "[{hosts: etcd, become: true, tasks: [{systemd: {name: etcd, state: restarted}}]}]";

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void nothing_runs_until_the_abandoned_members_are_stopped() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String snapshot = backUp(roll);
        stopAll(roll);
        run(roll, 0, "restore", "-l", "etcd3", "-e", snapshot);
        Operator.exec(roll, "etcd3", "etcdctl put k restored");
        startOld(roll);

        Path restart = roll.written("restart.yml", RESTART);
        for (String output : List.of(
                run(roll, REFUSED, "health"),
                run(roll, REFUSED, "backup"),
                run(roll, REFUSED, "rolling-restart"),
                run(roll, REFUSED, "replace-member", "-e", "etcd_remove=etcd3"),
                Operator.run(roll, REFUSED, restart))) {
            assertThat(output)
                    .containsPattern("on etcd3 \\(takes writes\\)" + FROM_OLD)
                    .doesNotContainPattern("rappel run \\S*etcd-replace-member\\S* -i \\S+ -e etcd_remove=etcd3");
        }
        run(roll, 0, "backup", "-l", "etcd1,etcd2");

        HostFault noSsh = new HostFault.BreakSshd(HostFault.Sshd.STOPPED);
        HostFaults.inject(roll.host("etcd3"), noSsh);
        try {
            LocalCommand.Result unreachable = roll.rappel("run", playbook("health"), "-y");
            assertThat(unreachable.out() + unreachable.err()).contains(SPLIT);
        } finally {
            HostFaults.undo(roll.host("etcd3"), noSsh);
        }

        Operator.exec(roll, "etcd3", "systemctl stop etcd");
        String advice = run(roll, REFUSED, "health");
        for (String output : List.of(
                advice,
                run(roll, REFUSED, "replace-member", "-e", "etcd_remove=etcd3"),
                Operator.run(roll, REFUSED, restart))) {
            assertThat(output).containsPattern("on etcd3 \\(stopped, takes no writes\\)" + FROM_OLD);
        }

        assertThat(new AdviceFollower(roll, new Command(roll.directory()), new AdviceFollower.Person() {}, true)
                        .repair(List.of()))
                .isOne();
        assertThat(run(roll, 0, "health")).contains("healthy: 3 members");
        assertThat(Operator.exec(roll, "etcd1", "etcdctl get k --print-value-only"))
                .isEqualTo("restored");
    }

    @Test
    void a_restored_cluster_without_a_quorum_is_restored_again() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String snapshot = backUp(roll);
        stopAll(roll);
        run(roll, 0, "restore", "-e", snapshot);
        Operator.exec(roll, "etcd3", "etcdctl put k restored");
        for (String host : List.of("etcd1", "etcd2")) {
            Operator.exec(roll, host, "systemctl stop etcd; cd /var/lib/etcd; rm -r member; mv member.before-* member");
        }
        startOld(roll);

        assertThat(run(roll, REFUSED, "health")).contains(SPLIT, "has no quorum without etcd1, etcd2");
        assertThat(new AdviceFollower(roll, new Command(roll.directory()), new AdviceFollower.Person() {}, false)
                        .repair(List.of()))
                .isOne();
        assertThat(Operator.exec(roll, "etcd1", "etcdctl get k --print-value-only"))
                .isEqualTo("restored");
    }

    @Test
    void the_later_of_two_restores_is_kept() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String snapshot = backUp(roll);
        stopAll(roll);
        run(roll, 0, "restore", "-l", "etcd1", "-e", snapshot);
        stopAll(roll);
        run(roll, 0, "restore", "-l", "etcd2,etcd3", "-e", snapshot);
        Operator.exec(roll, "etcd1", "systemctl start etcd");

        assertThat(run(roll, REFUSED, "backup"))
                .containsPattern("on etcd2, etcd3 \\(takes writes\\) was restored later than cluster \\w+ on etcd1")
                .contains("on etcd1 as root: ", "etcd_remove=etcd1 ");
    }

    @Test
    void an_unfinished_restore_is_resumed() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String snapshot = backUp(roll);
        String dropIn = "/run/systemd/system/etcd.service.d";
        Operator.exec(roll, "etcd1", """
            mkdir -p %1$s; printf '[Unit]\\nRefuseManualStop=yes\\n' >%1$s/refuse.conf; systemctl daemon-reload
            """.formatted(dropIn));
        try {
            assertThat(roll.rappel(
                                    "run",
                                    playbook("restore"),
                                    "-y",
                                    "-e",
                                    snapshot,
                                    "-e",
                                    "etcd_restore_while_serving=true")
                            .ok())
                    .isFalse();
        } finally {
            Operator.exec(roll, "etcd1", "rm " + dropIn + "/refuse.conf; systemctl daemon-reload");
        }

        String advice = run(roll, REFUSED, "health");
        assertThat(advice)
                .containsPattern(
                        "on etcd2, etcd3 \\(takes writes\\) was restored from cluster \\w+ on etcd1 \\(takes no")
                .contains("continue the restore with `rappel resume`");
        LocalCommand.Result unapproved = new Command(roll.directory()).run(List.of("resume"));
        assertThat(unapproved.out() + unapproved.err()).contains("requires approval");
        Operator.exec(
                roll,
                "etcd1",
                Operator.remedy(advice, "on etcd1 as root: (.*?) by hand").group(1));
        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(run(roll, 0, "health")).contains("healthy: 3 members");
    }

    /** Returns the variable that names the snapshot. */
    private static String backUp(TestRoll roll) throws Exception {
        run(roll, 0, "backup");
        return "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
    }

    private static void stopAll(TestRoll roll) throws Exception {
        for (String host : roll.hosts()) {
            Operator.exec(roll, host, "systemctl kill -s KILL etcd || true; systemctl stop etcd");
        }
    }

    private static void startOld(TestRoll roll) throws Exception {
        Operator.exec(roll, "etcd1", "systemctl start --no-block etcd");
        Operator.exec(roll, "etcd2", "systemctl start etcd");
        Operator.exec(roll, "etcd1", "systemctl start etcd");
    }

    private static Path playbook(String name) {
        return Command.PLAYBOOKS.resolve("etcd-" + name + ".yml");
    }

    private static String run(TestRoll roll, int status, String playbook, String... arguments) throws Exception {
        return Operator.run(roll, status, playbook(playbook), arguments);
    }
}
