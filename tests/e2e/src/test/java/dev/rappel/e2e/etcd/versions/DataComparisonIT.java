package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way of comparing the members' data finds what it claims to, and nothing else. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class DataComparisonIT {
    /** With it, no database is small enough for etcd's own hash. */
    private static final String NO_STALL = "etcd_max_stall=1ms";

    private static final String ALL = "etcd.compare: {}";
    private static final String KEYS = "etcd.compare: {values: false}";
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");

    private final TestSite site;

    DataComparisonIT(TestSite site) {
        this.site = site;
    }

    private TestRoll cluster(EtcdVersion version) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, version));
        exec(roll, "etcd1", """
            head -c 1000000 /dev/zero | tr '\\0' x >/tmp/value
            for n in $(seq 18); do etcdctl put "large$n" </tmp/value; done
            for n in $(seq 12); do { echo; seq -f "put key/$n/%g x" 100; echo; echo; } | etcdctl txn; done
            etcdctl put balance value-GOOD; etcdctl put key-KEPT x
            etcdctl put stale-a first; etcdctl put stale-a second; etcdctl put stale-b third""");
        return roll;
    }

    private static Path task(TestRoll roll, String task) throws Exception {
        return roll.written(
                "task.yml", "- {hosts: etcd, become: true, tasks: [{%s, run_once: true}]}\n".formatted(task));
    }

    private static String verify(EtcdVersion version) {
        return "etcd.verify: {version: %s, revision: 2}".formatted(version);
    }

    /** Edits the database of etcd3, which keeps its revision. */
    private static void damage(TestRoll roll, String substitution) throws Exception {
        exec(roll, "etcd3", """
            systemctl stop etcd
            perl -0777 -i -pe '%s' /var/lib/etcd/member/snap/db
            systemctl start etcd
            etcdctl get balance --command-timeout 30s""".formatted(substitution));
    }

    private static long hashCount(TestRoll roll) throws Exception {
        return Long.parseLong(exec(
                roll,
                "etcd1",
                "curl -s http://127.0.0.1:2379/metrics | sed -n 's/^etcd_mvcc_hash_rev_duration_seconds_count //p'"));
    }

    private static void assertBlames(TestRoll roll, int status, String task) throws Exception {
        assertThat(run(roll, status, task(roll, task), "-e", NO_STALL)).contains("etcd3: its data differs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.45", "3.5.37", "3.6.18", "3.7.5"})
    void a_changed_value_a_missing_key_and_a_stale_key_are_found(String release) throws Exception {
        EtcdVersion version = EtcdVersion.parse(release);
        if (version.equals(ReleaseStore.LAST_34)) {
            StartLab.assume34IsAvailable();
        }
        TestRoll roll = cluster(version);
        assertThat(run(roll, 0, task(roll, ALL), "-e", NO_STALL)).contains("identical data");
        assertThat(run(roll, 0, task(roll, verify(version)), "-e", NO_STALL))
                .contains("identical keys and revisions", "since revision 2")
                .doesNotContain("identical data");
        assertThat(hashCount(roll)).isZero();

        damage(roll, "s/value-GOOD/value-EVIL/g");
        assertBlames(roll, REFUSED, ALL);
        assertBlames(roll, FAILED, verify(version));
        assertThat(run(roll, REFUSED, HEALTH)).contains("etcd3: its data differs");
        assertThat(run(roll, 0, task(roll, KEYS), "-e", NO_STALL))
                .contains("values were not compared")
                .doesNotContain("identical data");

        damage(roll, "s/value-EVIL/value-GOOD/g; s/key-KEPT/key-LOST/g");
        assertBlames(roll, REFUSED, KEYS);
        assertBlames(roll, REFUSED, ALL);

        damage(roll, "s/key-LOST/key-KEPT/g; s/stale-a(.{8}second)/stale-b$1/gs");
        assertThat(exec(roll, "etcd3", "etcdctl get stale-a")).contains("first");
        assertBlames(roll, REFUSED, KEYS);
        assertBlames(roll, REFUSED, ALL);
    }

    @Test
    void under_writes_a_changed_value_is_found_by_the_stored_hashes_or_else_avoided_by_the_snapshot() throws Exception {
        TestRoll roll = cluster(TestSite.NEW);
        damage(roll, "s/value-GOOD/value-EVIL/g");
        roll.lead("etcd1");
        Path backup = roll.written("backup.yml", """
            - {hosts: 'etcd3,etcd', become: true, tasks: [{etcd.snapshot: {folder: backups}, run_once: true}]}
            """);
        try (LoadClient _ = LoadClient.start(roll.load("load/").perSecond(100))) {
            assertThat(run(roll, 0, backup, "-e", NO_STALL)).contains("etcd2");
            try (Stream<Path> files = Files.list(roll.directory().resolve("backups"))) {
                Path snapshot = files.filter(file -> file.toString().endsWith(".db"))
                        .findFirst()
                        .orElseThrow();
                assertThat(Files.readString(snapshot, StandardCharsets.ISO_8859_1)
                                .contains("value-EVIL"))
                        .isFalse();
            }

            exec(roll, "etcd1", "etcdctl compact 36");
            assertBlames(roll, REFUSED, ALL);
            assertThat(run(roll, REFUSED, HEALTH, "-e", NO_STALL)).contains("etcd3: its data differs");
        }
    }

    @Test
    void equal_members_are_not_called_diverged_amid_compactions_and_defragmentations() throws Exception {
        TestRoll roll = cluster(TestSite.OLD);
        exec(roll, "etcd1", """
            systemd-run --collect -u churn sh -c 'while :; do
              etcdctl compact "$$(etcdctl put busy x -w fields | sed -n "s/.Revision. : //p")"; etcdctl defrag --cluster; sleep 0.5
            done'""");
        try {
            for (int round = 0; round < 2; round++) {
                run(roll, 0, task(roll, ALL));
                run(roll, 0, HEALTH, "-e", NO_STALL);
                for (String task : List.of(ALL, KEYS, verify(TestSite.OLD))) {
                    assertThat(run(roll, 0, task(roll, task), "-e", NO_STALL)).contains("identical");
                }
            }
        } finally {
            exec(roll, "etcd1", "systemctl stop churn");
        }
    }

    @Test
    void a_health_check_says_what_it_has_compared() throws Exception {
        TestRoll roll = cluster(TestSite.NEW);

        assertThat(run(roll, 0, HEALTH, "-e", "etcd_compare_hashes=false"))
                .contains("keys and values were not compared");
        assertThat(run(roll, 0, HEALTH, "-e", NO_STALL)).contains("identical data on etcd1, etcd2, etcd3");
        assertThat(hashCount(roll)).isZero();
    }
}
