package dev.rappel.e2e.etcd.members;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.plan;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On an unusual cluster, a join either works or is blocked before anything has changed. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class JoinPlanIT {
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");

    private TestSite site;

    /** Each test has new hosts, because a reset keeps a dynamic user's directories and the links to them. */
    @BeforeEach
    void up() throws Exception {
        site = TestSite.up(LabName.of("joinplan"), 3, HostOptions.standard());
    }

    @AfterEach
    void down() throws Exception {
        site.down();
    }

    @Test
    void a_host_with_a_stale_drop_in_rejoins_moved_members_that_share_a_name() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        exec(roll, "etcd1", """
            etcdctl put kept yes
            url=$(sed -n 's/^ETCD_INITIAL_ADVERTISE_PEER_URLS=\\(.*\\):2380/\\1:2390/p' /etc/etcd.env)
            etcdctl member update $(etcdctl member list | sed -n 's/,.*, etcd1,.*//p') --peer-urls=$url
            sed -i '/^ETCD_LISTEN_PEER_URLS=/s/2380/2390/; s/^ETCD_NAME=.*/ETCD_NAME=etcd/' /etc/etcd.env
            sed -i 's,^\\(ETCD_INITIAL_ADVERTISE_PEER_URLS=\\).*,\\1http://gone.invalid:2380,' /etc/etcd.env
            systemctl restart etcd
            """);
        for (String host : List.of("etcd2", "etcd3")) {
            exec(roll, host, "sed -i 's/^ETCD_NAME=.*/ETCD_NAME=etcd/' /etc/etcd.env; systemctl restart etcd");
        }
        exec(roll, "etcd3", """
            systemctl stop etcd
            rm -r /var/lib/etcd
            mkdir /etc/systemd/system/etcd.service.d
            cd /etc/systemd/system/etcd.service.d
            cp /etc/etcd.env /etc/stale.env
            printf '[Service]\\nEnvironmentFile=/etc/stale.env\\n' > stale.conf
            printf '[Service]\\nEnvironment=ETCD_MAX_TXN_OPS=256\\n' > tuning.conf
            systemctl daemon-reload
            """);

        String ambiguous = run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd");
        run(roll, 0, REPLACE, "-e", remedy(ambiguous, "-e (etcd_remove=\\w+)").group(1));

        assertEtcd3Joined(roll);
        assertThat(exec(roll, "etcd3", "grep ADVERTISE_PEER /etc/etcd.env")).endsWith(":2390");
        assertThat(exec(roll, "etcd3", "ls /etc/systemd/system/etcd.service.d")).isEqualTo("tuning.conf");
    }

    @Test
    void a_dynamic_user_joins_on_a_new_host_and_on_an_empty_disk() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW)).withInventoryOf("etcd1", "etcd2", "etcd3");
        exec(roll, "etcd1", """
            etcdctl put kept yes
            systemctl stop etcd
            mkdir /var/lib/etcd-wal
            mv /var/lib/etcd/member/wal /var/lib/etcd-wal/wal
            unit=$(systemctl show -P FragmentPath etcd)
            sed -i 's,^User=etcd,DynamicUser=yes\\nStateDirectory=etcd etcd-wal\\nEnvironment=ETCD_WAL_DIR=/var/lib/etcd-wal/wal,' $unit
            userdel etcd
            systemctl daemon-reload
            systemctl start etcd
            """);
        // etcd2 has lost the target of the link, and etcd3 only the link.
        exec(roll, "etcd2", "ln -s private/etcd /var/lib/etcd");
        exec(roll, "etcd3", "mkdir -p -m 700 /var/lib/private; mkdir -p /var/lib/private/etcd/member");

        exec(roll, "etcd3", remedy(run(roll, REFUSED, REPLACE), "`(mv [^`]+)`").group(1));
        run(roll, 0, REPLACE);

        assertEtcd3Joined(roll);
        assertThat(exec(roll, "etcd2", "grep -c ^etcd: /etc/passwd || :")).isEqualTo("0");
    }

    @Test
    void what_would_keep_the_learner_from_serving_blocks_the_plan() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW)).withInventoryOf("etcd1", "etcd2");
        String peer = remedy(exec(roll, "etcd1", "etcdctl member list"), "http://([0-9.]+):2380")
                .group(1);

        assertBlocked(
                roll,
                "systemd-run --unit other systemd-socket-activate --accept -l 2380 true",
                "port 2380, where systemd-socket- is already listening",
                "systemctl stop other");
        assertBlocked(
                roll,
                "mkdir /var/lib/etcd; mount -t tmpfs -o size=20m none /var/lib/etcd",
                "free at /var/lib/etcd",
                "umount /var/lib/etcd");
        exec(roll, "etcd2", """
            mkdir /srv/disk
            printf '[Mount]\\nWhat=/srv/disk\\nWhere=/var/lib/etcd\\nType=none\\nOptions=bind\\n' > /etc/systemd/system/var-lib-etcd.mount
            systemctl daemon-reload
            """);
        assertThat(plan(roll, REPLACE, "-e", "etcd_waive_checks=data-mount"))
                .contains("accepted with etcd_waive_checks", "var-lib-etcd.mount is not mounted");
        exec(
                roll,
                "etcd2",
                remedy(run(roll, REFUSED, REPLACE), "mount the unit with `([^`]+)`")
                        .group(1));
        assertBlocked(roll, "systemctl mask etcd", "etcd.service is masked", "systemctl unmask etcd");
        String rule = "to " + peer + " ipproto 6 dport 2380 prohibit";
        assertBlocked(roll, "ip rule add " + rule, "etcd2 cannot connect to etcd1", "ip rule del " + rule);
    }

    private static void assertBlocked(TestRoll roll, String fault, String why, String repair) throws Exception {
        exec(roll, "etcd2", fault);
        try {
            assertThat(run(roll, REFUSED, REPLACE)).contains(why);
            assertThat(members(roll)).hasSize(1);
        } finally {
            exec(roll, "etcd2", repair);
        }
    }

    private static void assertEtcd3Joined(TestRoll roll) throws Exception {
        assertThat(members(roll)).hasSize(3).allMatch(member -> member.matches(".*, started, .*, false"));
        assertThat(exec(roll, "etcd3", "etcdctl get kept --print-value-only")).isEqualTo("yes");
    }

    private static List<String> members(TestRoll roll) throws Exception {
        return exec(roll, "etcd1", "etcdctl member list").lines().toList();
    }
}
