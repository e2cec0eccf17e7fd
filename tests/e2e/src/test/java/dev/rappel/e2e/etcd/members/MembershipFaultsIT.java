package dev.rappel.e2e.etcd.members;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Membership changes on hosts that are unreachable, not empty, or interrupted. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@SharedLab.Size(4)
final class MembershipFaultsIT {
    private static final Path PLAYBOOK = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");
    private static final HostFault NO_SSH = new HostFault.BreakSshd(HostFault.Sshd.STOPPED);
    private static final String LEARNER_ADDED = "\"act_ended\".*added as a learner";

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void an_unreachable_host_is_neither_removed_nor_skipped() throws Exception {
        TestRoll roll =
                site.cluster(ClusterSpec.of(3, TestSite.NEW)).withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        HostFaults.inject(site.host("etcd2"), NO_SSH);
        HostFaults.inject(site.host("etcd4"), NO_SSH);
        try {
            assertThat(run(roll, REFUSED, "-e", "etcd_remove=etcd2")).contains("is not lost");
            exec("etcd2", "systemctl stop etcd");
            exec("etcd1", "/usr/local/bin/etcdctl --command-timeout=30s put elected yes");
            assertThat(run(roll, REFUSED, "-e", "etcd_remove=etcd2"))
                    .contains("etcd4 cannot be reached", "-l 'all:!etcd4'")
                    .doesNotContain("is not lost");
            assertThat(members("etcd1")).hasSize(3);

            assertThat(run(roll, 0, "-e", "etcd_remove=etcd2", "-l", "all:!etcd4"))
                    .contains("two voters");
            assertThat(members("etcd1")).hasSize(2);
        } finally {
            HostFaults.undo(site.host("etcd2"), NO_SSH);
            HostFaults.undo(site.host("etcd4"), NO_SSH);
        }
    }

    @Test
    void a_prepared_host_with_the_lost_members_name_replaces_it() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).withLearner());
        roll.lead("etcd1");
        // The inventory names differ from the member names, and the lost host stays in the inventory.
        Path inventory = roll.inventory();
        Files.writeString(inventory, Files.readString(inventory).replaceAll("etcd([1-4]):\n", "host$1:\n"));
        TestRoll renamed = new TestRoll(roll.cluster(), site, roll.directory(), inventory);
        String id = memberId("etcd2");
        exec("etcd4", "systemctl stop etcd");
        exec("etcd1", "/usr/local/bin/etcdctl member remove " + memberId("etcd4"));
        exec("etcd2", "systemctl stop etcd");
        HostFaults.inject(site.host("etcd2"), NO_SSH);
        try {
            exec("etcd4", """
                hostname etcd2
                find /var/lib/etcd -mindepth 1 -delete
                mkdir /var/lib/etcd/lost+found
                chown root:root /var/lib/etcd
                sed -i s/etcd4/etcd2/g /etc/systemd/system/etcd.service
                systemctl daemon-reload
                """);
            assertThat(run(renamed, REFUSED, "-e", "etcd_remove=etcd2"))
                    .contains("is also in etcd_remove", "-e etcd_remove=" + id)
                    .doesNotContain("fewer voters");
            assertThat(members("etcd1")).hasSize(3);

            renamed.killAt(LEARNER_ADDED, PLAYBOOK, "-e", "etcd_remove=" + id);
            LocalCommand.Result resumed = renamed.resume();
            assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
            assertThat(members("etcd4")).hasSize(3).allMatch(member -> member.endsWith("false"));
            assertThat(memberId("etcd2")).isNotEqualTo(id);
            assertThat(exec("etcd4", "stat -c %U /var/lib/etcd /var/lib/etcd/lost+found")
                            .lines())
                    .containsExactly("etcd", "root");
        } finally {
            exec("etcd4", "hostname etcd4");
            HostFaults.undo(site.host("etcd2"), NO_SSH);
        }
    }

    @Test
    void clean_up_covers_a_retired_host_and_spares_a_stopped_member() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).withLearner());
        Path cleanUp = Command.PLAYBOOKS.resolve("etcd-clean-up.yml");
        Path drain = roll.written("drain.yml", "- shell: systemctl is-active etcd > /run/drained");
        run(roll, 0, "-e", "etcd_remove=etcd4", "-e", "etcd_before_member=" + drain);
        assertThat(exec("etcd4", "cat /run/drained").strip()).isEqualTo("active");
        assertThat(roll.host("etcd1").exec("test -e /run/drained").ok()).isFalse();
        exec("etcd1", """
            mkdir -p /run/systemd/system/etcd.service.d
            printf '[Service]\\nTimeoutStartSec=190s\\n' > /run/systemd/system/etcd.service.d/99-rappel-start.conf
            systemctl daemon-reload
            """);

        exec("etcd2", "systemctl stop etcd");
        assertThat(roll.rappel("run", cleanUp, "-y").status()).isEqualTo(REFUSED);
        assertThat(exec("etcd4", "ls /var/lib/etcd")).contains("member.removed-");

        exec("etcd2", "systemctl start etcd");
        assertThat(roll.rappel("run", cleanUp, "-y").status()).isZero();
        assertThat(exec("etcd4", "ls /var/lib/etcd")).contains("member.removed-");
        LocalCommand.Result cleaned = roll.rappel("run", cleanUp, "-y", "-e", "etcd_delete_old_data=true");
        assertThat(cleaned.status()).as(cleaned.out() + cleaned.err()).isZero();
        assertThat(exec("etcd4", "ls /var/lib/etcd")).isEmpty();
        assertThat(exec("etcd1", "systemctl show -p DropInPaths etcd")).doesNotContain("rappel-start");
    }

    @Test
    void a_join_is_validated_abandoned_and_retried() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW).style(ConfigStyle.ENV))
                .withInventoryOf("etcd1", "etcd2");
        exec("etcd1", """
            printf '\\377\\000\\376key' > /etc/token.key
            sed -i '/^ETCD_INITIAL_CLUSTER=/d' /etc/etcd.env
            printf '%s\\n' ETCD_AUTH_TOKEN=jwt,priv-key=/etc/token.key,sign-method=HS256 ETCD_DISCOVERY_TOKEN=t \\
              ETCD_DISCOVERY_ENDPOINTS=http://127.0.0.1:1 ETCD_MAX_WALS=many >> /etc/etcd.env
            """);
        assertThat(run(roll, REFUSED)).contains("the new member would not start");
        exec("etcd1", "sed -i /many/d /etc/etcd.env");
        assertThat(run(roll, REFUSED, "-e", "etcd_address=" + site.host("etcd3").address()))
                .contains("is not an address of etcd2");

        roll.killAt(LEARNER_ADDED, PLAYBOOK);
        run(roll, 0, "-e", "etcd_remove=etcd2");
        assertThat(members("etcd1")).hasSize(1);

        exec("etcd2", """
            rm -rf /etc/systemd/system/etcd.service.d /var/lib/etcd/*
            echo ETCD_DATA_DIR=/var/lib/etcd > /etc/etcd.env
            systemctl daemon-reload && systemctl start etcd && /usr/local/bin/etcdctl put used yes
            """);
        assertThat(run(roll, REFUSED)).contains("systemctl stop", "etcd_remove=etcd2");
        exec("etcd2", "systemctl stop etcd");
        run(roll, 0, "-e", "etcd_remove=etcd2");

        exec("etcd2", "systemctl start etcd");
        roll.killAt(LEARNER_ADDED, PLAYBOOK, "-e", "etcd_remove=gone");
        run(roll, 0, "-e", "etcd_remove=gone");
        assertThat(members("etcd2")).hasSize(2).allMatch(member -> member.endsWith("false"));
        assertThat(exec("etcd2", "sha256sum /etc/token.key")).isEqualTo(exec("etcd1", "sha256sum /etc/token.key"));
    }

    @Test
    void a_host_lost_during_a_downgrade_is_replaced_and_the_downgrade_rolled_back() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.lead("etcd3");
        roll.killAt(
                "\"act_ended\".*\"Restart the member\"",
                Command.PLAYBOOKS.resolve("etcd-downgrade-3.7-to-3.6.yml"),
                "-e",
                "etcd_archive=" + site.release(TestSite.NEW).archive());
        assertThat(roll.versions().values()).contains("3.6.18", "3.7.5");
        LabCluster.wipe(List.of(site.host("etcd2")));

        Path cancel = Command.PLAYBOOKS.resolve("etcd-downgrade-cancel.yml");
        TestRoll survivors = roll.withInventoryOf("etcd1", "etcd3");
        run(survivors, 0, "-e", "etcd_remove=etcd2");
        LocalCommand.Result blocked = survivors.rappel("plan", cancel);
        assertThat(blocked.status()).as(blocked.out() + blocked.err()).isEqualTo(REFUSED);
        assertThat(blocked.out() + blocked.err())
                .contains("two voters", PLAYBOOK.getFileName().toString());

        TestRoll replaced = roll.withInventoryOf("etcd1", "etcd3", "etcd4");
        assertThat(run(replaced, 0)).contains("enabled → off", "members run 3.6 and 3.7", "root:root");
        LocalCommand.Result back = replaced.rappel("run", cancel, "-y");
        assertThat(back.status()).as(back.out() + back.err()).isZero();
        assertThat(exec("etcd1", "/usr/local/bin/etcdctl endpoint status --cluster")
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.contains("3.7.5"));
    }

    private static String run(TestRoll roll, int status, String... arguments) throws Exception {
        return Operator.run(roll, status, PLAYBOOK, arguments);
    }

    private static List<String> members(String host) throws Exception {
        return exec(host, "/usr/local/bin/etcdctl member list").lines().toList();
    }

    /** Reads the member list, because a replacement runs under this name on another host. */
    private static String memberId(String name) throws Exception {
        return members("etcd1").stream()
                .filter(member -> member.contains(", " + name + ","))
                .map(member -> member.substring(0, member.indexOf(',')))
                .findFirst()
                .orElseThrow();
    }

    private static String exec(String host, String script) throws Exception {
        LocalCommand.Result result = site.host(host).exec(script);
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }
}
