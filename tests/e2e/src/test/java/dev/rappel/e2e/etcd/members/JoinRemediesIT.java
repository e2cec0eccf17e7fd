package dev.rappel.e2e.etcd.members;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.testkit.LabTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The remedies that {@code etcd-replace-member.yml} prints for a new or lost host work when followed. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@SharedLab.Size(4)
final class JoinRemediesIT {
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");
    private static final HostFault NO_SSH = new HostFault.BreakSshd(HostFault.Sshd.STOPPED);
    private static final String REMOVE = "-e (etcd_remove=[\\w,]*\\w)";

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void old_data_is_moved_aside_while_a_lost_member_is_replaced() throws Exception {
        TestRoll roll = withOldDataOnEtcd4();
        exec(roll, "etcd2", "systemctl stop etcd");
        HostFaults.inject(site.host("etcd2"), NO_SSH);
        try {
            String blocked = run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2");
            moveAsideAndJoin(roll, blocked, "etcd1", "etcd3");
        } finally {
            HostFaults.undo(site.host("etcd2"), NO_SSH);
        }
    }

    @Test
    void old_data_is_moved_aside_before_a_serving_member_leaves() throws Exception {
        TestRoll roll = withOldDataOnEtcd4();

        String blocked = run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2");

        moveAsideAndJoin(roll, blocked, "etcd1", "etcd2", "etcd3");
    }

    @Test
    void a_lost_host_that_matches_no_member_is_added_to_the_list() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW)).withInventoryOf("etcd1", "etcd3", "etcd4");
        roll.lead("etcd1");
        exec(roll, "etcd1", "etcdctl put kept yes");
        exec(roll, "etcd2", "systemctl stop etcd");
        // The lost host was reached through a tunnel on this machine, which has been closed.
        try (Socket tunnel = new Socket()) {
            tunnel.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            String lost =
                    "    lost: {ansible_host: 127.0.0.1, ansible_port: %d}\n  vars:".formatted(tunnel.getLocalPort());
            Files.writeString(
                    roll.inventory(), Files.readString(roll.inventory()).replace("  vars:", lost));

            String blocked = run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2");
            assertThat(voters(roll)).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");

            String remove = remedy(blocked, "-e (etcd_remove=etcd2,lost)").group(1);
            run(roll, 0, REPLACE, "-e", remove);
            assertThat(roll.rappel("plan", REPLACE, "-e", remove, "--detailed-exitcode")
                            .status())
                    .isZero();
        }
        assertEtcd4ReplacedEtcd2(roll);
    }

    @Test
    void a_disk_with_old_data_and_inaccessible_directories_are_repaired() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW)).withInventoryOf("etcd1", "etcd2", "etcd3");
        exec(roll, "etcd1", "etcdctl put kept yes");
        // etcd2 has the disk of an earlier member, but neither its user nor its unit.
        exec(
                roll,
                "etcd2",
                "mkdir -p /var/lib/etcd/member && chmod 700 /var/lib/etcd && echo old > /var/lib/etcd/member/db");
        exec(roll, "etcd3", "mkdir -m 700 /var/lib/etcd /var/lib/etcd/lost+found");

        exec(roll, "etcd2", remedy(run(roll, REFUSED, REPLACE), "`(mv [^`]+)`").group(1));
        MatchResult access = remedy(run(roll, REFUSED, REPLACE), "as on etcd1: (\\S+) ([0-7]+), (\\w+):(\\w+)");
        assertThat(voters(roll)).containsExactly("etcd1");
        exec(
                roll,
                "etcd2",
                "useradd --system --user-group %3$s; chmod %2$s %1$s; chown %3$s:%4$s %1$s"
                        .formatted(access.group(1), access.group(2), access.group(3), access.group(4)));

        roll.killAt("\"act_started\".*empty directory", REPLACE);
        roll.killAt("\"act_ended\".*\"etcd3\"", REPLACE);
        run(roll, 0, REPLACE);

        assertThat(voters(roll)).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
        assertThat(exec(roll, "etcd2", "cat /var/lib/etcd/member.old/db")).isEqualTo("old");
        assertThat(exec(roll, "etcd3", "stat -c %U:%a /var/lib/etcd /var/lib/etcd/lost+found")
                        .lines())
                .containsExactly("etcd:700", "root:700");
        assertHasData(roll, "etcd2");
        assertHasData(roll, "etcd3");
    }

    /** Returns three voters, and a fourth host with the unit and the data of a removed member. */
    private static TestRoll withOldDataOnEtcd4() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).withLearner());
        roll.lead("etcd1");
        exec(roll, "etcd4", "systemctl stop etcd && echo old > /var/lib/etcd/member/witness");
        exec(
                roll,
                "etcd1",
                "etcdctl put kept yes; etcdctl member remove $(etcdctl member list | sed -n 's/,.*, etcd4,.*//p')");
        return roll;
    }

    /** Follows both steps of the remedy for old data; the first must leave exactly these voters. */
    private static void moveAsideAndJoin(TestRoll roll, String blocked, String... voters) throws Exception {
        assertThat(voters(roll)).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");

        run(roll, 0, REPLACE, "-e", remedy(blocked, REMOVE).group(1));
        assertThat(voters(roll)).containsExactlyInAnyOrder(voters);

        run(roll, 0, REPLACE, "-e", remedy(blocked, "run again with " + REMOVE).group(1));
        assertEtcd4ReplacedEtcd2(roll);
        assertThat(exec(roll, "etcd4", "cat /var/lib/etcd/member.removed-*/witness"))
                .isEqualTo("old");
    }

    private static void assertEtcd4ReplacedEtcd2(TestRoll roll) throws Exception {
        assertThat(voters(roll)).containsExactlyInAnyOrder("etcd1", "etcd3", "etcd4");
        assertHasData(roll, "etcd4");
    }

    private static void assertHasData(TestRoll roll, String host) throws Exception {
        assertThat(exec(roll, host, "etcdctl get kept --print-value-only")).isEqualTo("yes");
    }

    private static List<String> voters(TestRoll roll) throws Exception {
        return exec(roll, "etcd1", "etcdctl member list")
                .lines()
                .filter(member -> member.endsWith("false"))
                .map(member -> member.split(", ", -1)[2])
                .toList();
    }
}
