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
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Diverged data is found before it is spread, and the printed remedies repair it. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@SharedLab.Size(4)
final class DivergedDataIT {
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");
    private static final Path RESTART = Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml");
    private static final Path DEFRAG = Command.PLAYBOOKS.resolve("etcd-defrag.yml");
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");
    private static final String REMOVE = "-e (etcd_remove=[\\w,]*\\w)";
    private static final String ALL = "etcd_restart_all=true";
    private static final String HASHES = "etcd_compare_hashes=true";

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void a_healthy_cluster_under_load_raises_no_alarm_and_a_roll_hashes_once() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Path repeated = roll.written(
                "repeated.yml", """
            - hosts: etcd
              become: true
              tasks:
                - etcd.health:
                  run_once: true
                  loop: %s
                - etcd.compare:
                - etcd.compare:
            """.formatted(IntStream.range(0, 100).boxed().toList()));
        try (LoadClient clients = LoadClient.start(roll.load("load/").perSecond(300))) {
            assertThat(roll.rappel("plan", RESTART, "-e", ALL).status()).isZero();
            run(roll, 0, RESTART);
            run(roll, 0, DEFRAG);
            assertThat(hashCount(roll)).isZero();

            run(roll, 0, repeated);
            assertThat(hashCount(roll)).isOne();
            assertThat(run(roll, 0, HEALTH, "-e", HASHES)).contains("identical data on");
            assertThat(hashCount(roll)).isEqualTo(2);

            String late = run(roll, REFUSED, RESTART, "-e", ALL, "-e", "etcd_hash_timeout=0s");
            String hazard = remedy(late, "--accept (etcd-not-compared)").group(1);
            assertThat(run(roll, 0, RESTART, "-e", ALL, "-e", "etcd_hash_timeout=0s", "--accept", hazard))
                    .contains("was not compared");
            assertThat(clients.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    @Test
    void a_damaged_value_blocks_a_roll_and_a_join_until_its_member_is_replaced() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        TestRoll four = roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4");
        damage(roll, "etcd1");
        roll.lead("etcd1");
        Map<String, String> processes = roll.processes();

        assertThat(run(roll, REFUSED, HEALTH, "-e", HASHES, "-l", "etcd2"))
                .contains("etcd1: its data differs")
                .doesNotContain("identical data");
        assertThat(run(roll, REFUSED, RESTART, "-e", ALL)).contains("etcd1: its data differs");
        assertThat(run(roll, REFUSED, DEFRAG, "-e", "etcd_defrag_gain=0B")).contains("etcd1: its data differs");
        run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2");
        MatchResult remedy = remedy(run(four, REFUSED, REPLACE), "-l (\\S+) " + REMOVE);
        assertThat(roll.processes()).isEqualTo(processes);

        run(four, 0, REPLACE, "-l", remedy.group(1), "-e", remedy.group(2));
        assertKeptDamagedData(roll, "etcd1");
        run(four, 0, REPLACE);
        assertRepaired(roll, "etcd1", "etcd4");
    }

    @Test
    void missing_writes_block_the_plan_and_their_member_is_removed_before_a_new_one_joins() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        damage(roll, "etcd3");
        exec(roll, "etcd1", "printf 'value(\"balance\") = \"value-GOOD\"\\n\\nput order paid\\n\\n\\n' | etcdctl txn");

        assertThat(roll.rappel("plan", RESTART).status()).isEqualTo(REFUSED);
        String remove = remedy(run(roll, REFUSED, HEALTH), REMOVE).group(1);
        run(roll.withInventoryOf("etcd1", "etcd2", "etcd3", "etcd4"), 0, REPLACE, "-e", remove);

        assertKeptDamagedData(roll, "etcd3");
        assertRepaired(roll, "etcd4");
    }

    @Test
    void an_alarm_that_names_an_intact_member_removes_only_the_damaged_leader_despite_kills() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("corrupt-check-time", "5s"));
        roll.lead("etcd2");
        damage(roll, "etcd1");
        roll.lead("etcd1");
        awaitNewAlarm(roll);

        assertThat(run(roll, REFUSED, HEALTH)).contains("rappel run " + REPLACE).doesNotContain("etcd_remove");
        String remove = remedy(run(roll, REFUSED, REPLACE), REMOVE).group(1);
        assertThat(remove).isEqualTo("etcd_remove=etcd1");
        assertThat(run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2")).contains("same data as the majority");
        run(roll, REFUSED, REPLACE, "-e", remove, "-l", "etcd2,etcd3");
        assertThat(exec(roll, "etcd2", "etcdctl member list").lines()).hasSize(3);

        roll.killAt("\"act_started\".*\"member etcd1", REPLACE, "-e", remove);
        Command command = new Command(roll.directory());
        command.killAt("\"act_started\".*alarm CORRUPT", List.of("resume", "-y"));
        command.killAt("\"act_started\".*its data is kept", List.of("resume", "-y"));
        assertThat(roll.resume().status()).isZero();

        assertKeptDamagedData(roll, "etcd1");
        run(roll, 0, REPLACE);
        assertRepaired(roll, "etcd1");
    }

    @Test
    void under_an_alarm_a_stopped_member_is_removed_only_if_the_others_agree() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, new EtcdVersion(3, 5, 37)).flag("experimental-corrupt-check-time", "5s"));
        roll.lead("etcd1");
        damage(roll, "etcd3");
        awaitNewAlarm(roll);

        exec(roll, "etcd2", "systemctl stop etcd");
        assertThat(run(roll, REFUSED, REPLACE, "-e", "etcd_remove=etcd2")).contains("on etcd2 as root: ");
        exec(roll, "etcd2", "systemctl start etcd");
        exec(roll, "etcd3", "systemctl stop etcd");
        run(roll, 0, REPLACE, "-e", "etcd_remove=etcd3");

        assertKeptDamagedData(roll, "etcd3");
        run(roll, 0, REPLACE);
        assertRepaired(roll, "etcd3");
    }

    @Test
    void two_voters_that_differ_are_restored_from_the_one_that_the_operator_chooses() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        damage(roll, "etcd1");
        roll.lead("etcd1");
        exec(roll, "etcd3", "systemctl stop etcd; rm -r /var/lib/etcd/member");
        run(roll, 0, REPLACE, "-e", "etcd_remove=etcd3");

        String blocked = run(roll, REFUSED, REPLACE);
        assertThat(blocked).doesNotContain("etcd_remove=");
        run(roll.withInventoryOf("etcd1", "etcd2"), REFUSED, REPLACE, "-e", "etcd_remove=etcd2");

        for (String host : List.of("etcd1", "etcd2")) {
            exec(
                    roll,
                    host,
                    remedy(blocked, "on " + host + " as root: (systemctl stop \\S+)")
                            .group(1));
        }
        String source = remedy(blocked, "rappel run \\S+/etcd-restore.yml -i \\S+ -e (\\S+)")
                .group(1);
        run(roll, 0, RESTORE, "-e", source.replace("CORRECT_HOST", "etcd2"));

        assertKeptDamagedData(roll, "etcd1");
        assertRepaired(roll, "etcd1", "etcd2", "etcd3");
    }

    /** Changes one value in the member's database, as a faulty disk would. */
    private static void damage(TestRoll roll, String host) throws Exception {
        exec(roll, host, """
            etcdctl put balance value-GOOD
            systemctl stop etcd
            LC_ALL=C sed -i s/value-GOOD/value-EVIL/g /var/lib/etcd/member/snap/db
            systemctl start etcd
            etcdctl get balance --command-timeout 30s | grep -q value-EVIL""");
    }

    private static void awaitNewAlarm(TestRoll roll) throws Exception {
        exec(roll, "etcd1", """
            etcdctl alarm disarm
            for n in $(seq 60); do etcdctl alarm list | grep CORRUPT && exit; sleep 1; done
            false""");
    }

    private static void assertKeptDamagedData(TestRoll roll, String host) throws Exception {
        exec(roll, host, "grep -rq value-EVIL /var/lib/etcd");
    }

    private static void assertRepaired(TestRoll roll, String... hosts) throws Exception {
        for (String host : hosts) {
            assertThat(exec(roll, host, "etcdctl put after repair; etcdctl get balance"))
                    .contains("value-GOOD");
        }
    }

    private static int hashCount(TestRoll roll) throws Exception {
        return Integer.parseInt(exec(
                roll,
                "etcd1",
                "curl -s http://127.0.0.1:2379/metrics | sed -n 's/^etcd_mvcc_hash_rev_duration_seconds_count //p'"));
    }
}
