package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code etcd-backup.yml}, and restoring what it has saved. */
@LabTest
@Tag("maintenance")
@Tag("slow")
public final class BackupIT {
    private static final Path BACKUP = Command.PLAYBOOKS.resolve("etcd-backup.yml");
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");
    private static final String TEST_RESTORE = "etcd_backup_test_restore=true";
    private static final String KEEP_ONE = "etcd_backup_keep=1";

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("backup"), 3, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @Test
    void a_backup_under_load_with_a_member_down_restores_every_earlier_write() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd2");
        roll.host("etcd1").exec("systemctl stop etcd");
        long acknowledged;
        try (LoadClient client =
                LoadClient.start(roll.load("load/").threads(2, 0).perSecond(100))) {
            while (client.snapshot().writes() < 100) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
            acknowledged = client.snapshot().writes();
            assertThat(succeeds(roll.rappel("run", BACKUP, "-y", "-e", TEST_RESTORE)))
                    .contains("from etcd3", "test restore passed", "note: etcd1 did not answer");
            assertThat(client.snapshot().writes()).isGreaterThan(acknowledged);
        }
        Path snapshot = RecoveryIT.snapshot(roll.directory());
        JsonNode metadata =
                JsonMapper.shared().readTree(Path.of(snapshot + ".json").toFile());
        assertThat(metadata.path("job").asString("")).isEqualTo("etcd-backup");
        List<String> written = keys(roll, metadata.path("revision").asLong(0));
        assertThat(written).hasSizeGreaterThanOrEqualTo((int) acknowledged);

        for (String host : roll.hosts()) {
            roll.host(host).exec(RecoveryIT.DESTROY);
        }
        assertThat(succeeds(roll.rappel("run", RESTORE, "-y", "-e", "etcd_snapshot=" + snapshot)))
                .contains("no host's revision can be read", "etcd_restore_bump_revision");
        assertThat(keys(roll, 0)).containsAll(written);
        assertThat(revision(roll)).isBetween(10_000_000_000_000L, 99_999_999_999_999L);

        succeeds(roll.rappel(
                "run",
                RESTORE,
                "-y",
                "-e",
                "etcd_snapshot=" + snapshot,
                "-e",
                "etcd_restore_while_serving=true",
                "-e",
                "etcd_restore_bump_revision=5000000"));
        assertThat(revision(roll)).isBetween(5_000_000L, 6_000_000L);
    }

    @Test
    void a_job_prunes_only_its_own_snapshots_and_only_after_a_good_one() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        succeeds(roll.rappel("run", roll.written("take.yml", RecoveryIT.TAKE), "-y"));
        Path foreign = RecoveryIT.snapshot(roll.directory());
        for (FutureTask<LocalCommand.Result> run : List.of(roll.begin(BACKUP), roll.begin(BACKUP))) {
            succeeds(run.get());
        }
        List<Path> before = files(roll, ".db");
        assertThat(before).hasSize(3);

        for (String host : roll.hosts()) {
            succeeds(roll.host(host).exec("mount -t tmpfs -o size=1m tmpfs /var/tmp"));
        }
        LocalCommand.Result untested = roll.rappel("run", BACKUP, "-y", "-e", KEEP_ONE, "-e", TEST_RESTORE);
        for (String host : roll.hosts()) {
            succeeds(roll.host(host).exec("umount /var/tmp"));
        }
        assertThat(untested.status()).isNotZero();
        assertThat(untested.out() + untested.err()).contains("/var/tmp has only", "nothing was pruned");
        List<Path> all = files(roll, ".db");
        assertThat(all).hasSize(4).containsAll(before);

        String log = succeeds(roll.rappel("run", BACKUP, "-y", "-e", KEEP_ONE, "-e", TEST_RESTORE));
        assertThat(files(roll, "")).hasSize(4).contains(foreign);
        assertThat(all).filteredOn(file -> !file.equals(foreign)).allSatisfy(file -> {
            assertThat(file).doesNotExist();
            assertThat(log.substring(log.indexOf("; deleted ")))
                    .contains(file.getFileName().toString());
        });
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec("ls /var/tmp").out()).doesNotContain("rappel-test-restore");
        }
    }

    @Test
    void a_test_restore_fails_if_the_tool_fails_or_loses_data() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW));
        Map<String, String> faults = Map.of(
                "[ \"$2\" != restore ] || { echo bad page; exit 1; }", "bad page",
                "[ \"$2\" != status ] || { echo '{\"revision\":77}'; exit; }", "ends at revision 77 instead of 1");
        LabHost host = roll.host("etcd1");
        succeeds(host.exec("mv /usr/local/bin/etcdutl /root/"));
        try {
            for (Map.Entry<String, String> fault : faults.entrySet()) {
                host.putText(
                        "#!/bin/sh\n" + fault.getKey() + "\nexec /root/etcdutl \"$@\"\n",
                        "/usr/local/bin/etcdutl",
                        "0755",
                        "root:root");
                LocalCommand.Result failed = roll.rappel("run", BACKUP, "-y", "-e", KEEP_ONE, "-e", TEST_RESTORE);
                assertThat(failed.status()).isNotZero();
                assertThat(failed.out() + failed.err()).contains(fault.getValue());
            }
        } finally {
            host.exec("mv /root/etcdutl /usr/local/bin/");
        }
        assertThat(files(roll, ".db")).hasSize(2);
        assertThat(host.exec("ls /var/tmp").out()).doesNotContain("rappel-test-restore");
    }

    @Test
    void without_a_quorum_the_advised_copy_saves_the_data() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        succeeds(roll.cluster().etcdctl("put", "load/k", "v"));
        for (String host : List.of("etcd2", "etcd3")) {
            roll.host(host).exec(RecoveryIT.DESTROY);
        }
        LocalCommand.Result refused = roll.rappel("run", BACKUP, "-y");
        assertThat(refused.status()).isEqualTo(REFUSED);
        assertThat(refused.out() + refused.err()).contains("no member was found serving", "member/snap/db");

        String copy = succeeds(roll.host("etcd1").exec("systemctl stop etcd && base64 /var/lib/etcd/member/snap/db"));
        Path db = Files.write(
                roll.directory().resolve("db"), Base64.getMimeDecoder().decode(copy));
        succeeds(roll.rappel("run", RESTORE, "-y", "-e", "etcd_snapshot=" + db));
        assertThat(keys(roll, 0)).containsExactly("load/k");
    }

    /** Returns the files in the directory of the snapshots whose names end in this way. */
    public static List<Path> files(TestRoll roll, String end) throws IOException {
        try (Stream<Path> files = Files.list(roll.directory().resolve("backups"))) {
            return files.filter(file -> file.toString().endsWith(end)).toList();
        }
    }

    /** @param revision 0 for the latest */
    private static List<String> keys(TestRoll roll, long revision) throws Exception {
        return succeeds(roll.cluster().etcdctl("get", "load/", "--prefix", "--keys-only", "--rev=" + revision))
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static long revision(TestRoll roll) throws Exception {
        return JsonMapper.shared()
                .readTree(succeeds(roll.cluster().etcdctl("get", "k", "-w", "json")))
                .at("/header/revision")
                .asLong(0);
    }

    private static String succeeds(LocalCommand.Result result) {
        assertThat(result.ok()).as(result.out() + result.err()).isTrue();
        return result.out();
    }

    @Test
    void v2_keys_fail_a_backup_once_it_is_saved_and_block_a_restore() throws Exception {
        TestRoll roll =
                site.cluster(ClusterSpec.of(1, new EtcdVersion(3, 5, 37)).flag("enable-v2", "true"));
        Operator.run(roll, 0, BACKUP);
        String snapshot = "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
        Operator.exec(roll, "etcd1", "ETCDCTL_API=2 etcdctl set /k v");

        assertThat(Operator.run(roll, FAILED, BACKUP)).contains("--accept etcd-backup-omits-v2-keys");
        assertThat(files(roll, ".db")).hasSize(2);
        Operator.run(roll, 0, BACKUP, "--accept", "etcd-backup-omits-v2-keys");

        Operator.exec(roll, "etcd1", "systemctl stop etcd");
        assertThat(Operator.run(roll, REFUSED, RESTORE, "-e", snapshot)).contains("etcd-restore-loses-v2-keys");
        Operator.run(roll, 0, RESTORE, "-e", snapshot, "--accept", "etcd-restore-loses-v2-keys");
        Operator.run(roll, 0, BACKUP);
    }
}
