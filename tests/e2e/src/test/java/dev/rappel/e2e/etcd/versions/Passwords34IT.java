package dev.rappel.e2e.etcd.versions;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.StandalonePlaybook;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Members that join a cluster with users after its downgrade to 3.4. Real logins show which passwords they accept. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class Passwords34IT {
    private static final String PASSWORD = "root-word";
    private static final String LOGIN = "--extra-vars={etcd_auth_user: root, etcd_auth_password: " + PASSWORD + "}";
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");

    private static TestSite site;
    private static Release last;

    @BeforeAll
    static void up(TestSite shared) throws Exception {
        Optional<Release> release =
                ReleaseStore.ofThisUser().obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(release.isPresent(), "skipped: etcd " + ReleaseStore.LAST_34 + " is not in RAPPEL_RELEASES");
        last = release.orElseThrow();
        site = shared;
    }

    /** @param protect false omits the task that writes the raft snapshots, as an older Rappel does */
    private static TestRoll downgradedWithoutEtcd3(boolean protect) throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, Playbook34.OLD).style(ConfigStyle.ENV).flag("snapshot-count", "20000"));
        Operator.exec(roll, "etcd1", "etcdctl user add root:" + PASSWORD + "; etcdctl user grant-role root root");
        String task = "- name: Protect later members' passwords\n";
        Path playbook = roll.written(
                "down.yml",
                StandalonePlaybook.replaced(
                        StandalonePlaybook.of(Playbook34.SHIPPED), task, task + "      when: " + protect + "\n"));
        String[] waived = Playbook34.to(last, "--accept", "etcd-start-access-control");
        String output = Operator.run(roll, 0, playbook, protect ? Playbook34.to(last) : waived);
        assertThat(output.contains("a member that joins later would replay the log of 3.5"))
                .as(output)
                .isEqualTo(!protect);
        roll.lead("etcd1");
        Operator.exec(roll, "etcd1", "etcdctl auth enable");
        Operator.exec(roll, "etcd3", "systemctl stop etcd; rm -r /var/lib/etcd/member");
        Operator.run(roll, 0, REPLACE, LOGIN, "-e", "etcd_remove=etcd3");
        return roll;
    }

    /** Adds etcd3 to the member list by hand, and returns a playbook that starts it. */
    private static Path addByHand(TestRoll roll) throws Exception {
        // etcd refuses a new member until its peers have been connected for five seconds.
        Operator.exec(
                roll,
                "etcd1",
                "sleep 5; etcdctl --user root:" + PASSWORD + " member add etcd3 --peer-urls "
                        + roll.cluster().members().getLast().peerUrl());
        Operator.exec(roll, "etcd3", "echo ETCD_INITIAL_CLUSTER_STATE=existing >> /etc/etcd.env");
        return roll.written("start.yml", """
            - hosts: etcd
              become: true
              tasks:
                - systemd: {name: etcd, state: started}
            """);
    }

    private static boolean accepts(TestRoll roll, String password) throws Exception {
        return Operator.exec(roll, "etcd3", """
            curl -sm 30 -d '{"name":"root","password":"%s"}' http://127.0.0.1:2379/v3/auth/authenticate
            """.formatted(password)).contains("\"token\"");
    }

    private static void assertIntact(TestRoll roll) throws Exception {
        assertThat(accepts(roll, "")).isFalse();
        assertThat(accepts(roll, PASSWORD)).isTrue();
        assertThat(Operator.run(roll, 0, HEALTH, LOGIN)).doesNotContain("empty password", "passwords could not");
    }

    @Test
    void the_downgrade_protects_a_member_that_is_added_by_hand() throws Exception {
        TestRoll roll = downgradedWithoutEtcd3(true);
        addByHand(roll);
        Operator.exec(roll, "etcd3", "systemctl start etcd");
        assertIntact(roll);
    }

    @Test
    void a_join_protects_itself_and_adds_no_member_before_that() throws Exception {
        TestRoll roll = downgradedWithoutEtcd3(false);
        assertThat(Operator.run(roll, FAILED, REPLACE, LOGIN, "-e", "etcd_raft_snapshot_timeout=1ms"))
                .contains("not every member has written a raft snapshot", "run again");
        assertThat(Operator.exec(roll, "etcd1", "etcdctl --user root:" + PASSWORD + " member list")
                        .lines())
                .hasSize(2);
        Operator.run(roll, 0, REPLACE, LOGIN);
        assertIntact(roll);
    }

    @Test
    void an_own_playbook_is_blocked_until_the_printed_task_has_run() throws Exception {
        TestRoll roll = downgradedWithoutEtcd3(false);
        Path start = addByHand(roll);
        String task = Operator.remedy(Operator.run(roll, REFUSED, start, LOGIN), "run the task `(.*?)`")
                .group(1);
        Operator.run(
                roll,
                0,
                roll.written("protect.yml", "- {hosts: etcd, become: true, tasks: [{" + task + ", run_once: true}]}"),
                LOGIN);
        Operator.run(roll, 0, start, LOGIN);
        assertIntact(roll);
    }

    @Test
    void the_health_check_names_a_damaged_member_and_its_repair_works() throws Exception {
        TestRoll roll = downgradedWithoutEtcd3(false);
        addByHand(roll);
        Operator.exec(roll, "etcd3", "systemctl start etcd");
        assertThat(accepts(roll, "")).isTrue();

        String output = Operator.run(roll, REFUSED, HEALTH, LOGIN);
        assertThat(output)
                .contains("etcd3: it accepts an empty password for root")
                .doesNotContain("etcd1: it accepts", "$2a$");
        Operator.exec(
                roll,
                "etcd1",
                "echo " + PASSWORD + " | "
                        + Operator.remedy(output, "etcdctl user passwd \\w+").group()
                        + " --interactive=false --user root:" + PASSWORD);
        assertIntact(roll);
    }

    @Test
    void a_certificate_with_the_root_role_does_not_hide_authentication() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, ReleaseStore.LAST_34).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Path upgrade = Command.PLAYBOOKS.resolve("etcd-upgrade-3.4-to-3.5.yml");
        String[] target = Playbook34.to(Playbook34.release(Playbook34.OLD));
        for (String user : List.of("root", "etcd1")) {
            assertThat(roll.cluster()
                            .etcdctl("user", "add", user + ":" + PASSWORD)
                            .ok())
                    .isTrue();
            assertThat(roll.cluster()
                            .etcdctl("user", "grant-role", user, "root")
                            .ok())
                    .isTrue();
        }
        assertThat(roll.rappel("plan", upgrade, target).status()).isZero();
        assertThat(roll.cluster().etcdctl("auth", "enable").ok()).isTrue();
        assertThat(Operator.run(roll, REFUSED, upgrade, target)).contains("authentication is enabled, and a password");
    }
}
