package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.maintenance.LeadershipTransferCost;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Downgrades from 3.7 to 3.6 with the real command, under load. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
final class Downgrade37IT {
    private static final int KEYS = 10_000;
    private static final int WRITERS = 4;
    private static final int READERS = 2;

    /** Requests per second, of writers and of readers. */
    private static final int RATE = 300;

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    @Tag("slow")
    void three_members_with_ten_thousand_keys_are_downgraded_without_data_loss() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        seed(roll);
        // A write that has timed out is replaced by another, and may still arrive.
        long seeded = roll.keys("seed/");
        assertThat(seeded).isGreaterThanOrEqualTo(KEYS);
        roll.lead("etcd2");

        LocalCommand.Result plan = roll.plan("--out", "plan.json", "--detailed-exitcode");
        assertThat(plan.status()).as(plan.err()).isEqualTo(2);
        assertThat(plan.out()).contains("3.7.5 → 3.6.18", "a verified snapshot", "3 restarts");
        assertThat(roll.versions().values()).containsOnly("3.7.5");

        LoadSpec load = roll.load("roll/").threads(WRITERS, READERS).perSecond(RATE);
        LoadReport report;
        LocalCommand.Result run;

        try (LoadClient clients = LoadClient.start(load)) {
            run = roll.runSaved("plan.json");
            report = clients.stop();
        }
        System.out.println(report.text());

        assertThat(run.status()).as(run.out() + run.err()).isZero();
        roll.assertAllOn(NEW.toString());
        assertThat(report.verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        LeadershipTransferCost.assertIsAll(load, report);
        assertOneAtATime(roll);
        assertThat(roll.rolled(1)).containsExactly("etcd1", "etcd3", "etcd2");
        assertThat(roll.keys("seed/")).isEqualTo(seeded);

        assertNoChanges(roll);
        assertSnapshotRestores(roll, seeded);

        LocalCommand.Result back = roll.rappel("run", Command.PLAYBOOKS.resolve(TestRoll.CANCEL), "-y");
        assertThat(back.status()).as(back.out() + back.err()).isZero();
        roll.assertAllOn(OLD.toString());
        assertThat(roll.keys("seed/")).isEqualTo(seeded);
    }

    /** These faults stay hidden until a restart, because existing connections keep working. */
    @Test
    void members_that_would_not_come_back_block_the_plan() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.host("etcd1").exec("""
            mkdir -p /etc/systemd/system/etcd.service.d
            printf '[Service]\\nEnvironment=ETCD_NAME=etcd1\\n' \
              > /etc/systemd/system/etcd.service.d/zz-test.conf
            systemctl daemon-reload
            """);
        roll.host("etcd2").exec("""
            cd /etc/etcd/pki
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
              -subj /CN=other -days 9 -keyout peer-key.pem -out peer.pem
            """);
        roll.host("etcd3").exec("cd /etc/etcd/pki && openssl genpkey -algorithm ED25519 > peer-key.pem");
        LocalCommand.Result restart = roll.rappel(
                "plan", Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml"), "-e", "etcd_restart_all=true");
        for (LocalCommand.Result plan : List.of(restart, roll.plan())) {
            assertThat(plan.out())
                    .contains("--name is set twice")
                    .contains("rejects /etc/etcd/pki/peer.pem (unknown authority)")
                    .contains("peer-key.pem does not match the certificate /etc/etcd/pki/peer.pem");
        }
        assertThat(restart.out()).contains("3 blocked", "--accept etcd-start-options");
    }

    /** Asserts that one member was down at a time, and the old leader last. */
    private static void assertOneAtATime(TestRoll roll) throws Exception {
        List<Outage> outages = Outage.of(roll);
        System.out.println(outages);
        assertThat(outages).extracting(Outage::host).containsExactly("etcd1", "etcd3", "etcd2");
        for (int i = 1; i < outages.size(); i++) {
            assertThat(outages.get(i).from()).isGreaterThan(outages.get(i - 1).to());
        }
    }

    private static void assertNoChanges(TestRoll roll) throws Exception {
        var before = roll.processes();
        LocalCommand.Result again = roll.plan("--detailed-exitcode");
        assertThat(again.status()).as(again.out() + again.err()).isZero();
        assertThat(again.out()).contains("No changes");
        assertThat(roll.processes()).isEqualTo(before);
    }

    /** Asserts that the run's snapshot restores to a cluster of the old minor with every key. */
    private static void assertSnapshotRestores(TestRoll roll, long seeded) throws Exception {
        Path file = RecoveryIT.snapshot(roll.directory());
        JsonNode metadata = JsonMapper.shared().readTree(Files.readString(Path.of(file + ".json")));
        System.out.println(metadata.toPrettyString());
        assertThat(metadata.toString()).contains("etcdutl snapshot restore");
        assertThat(Files.getPosixFilePermissions(file).toString()).isEqualTo("[OWNER_READ, OWNER_WRITE]");

        LabHost host = roll.host("etcd1");
        host.put(file, "/tmp/restore/snapshot.db", "0600", "root:root");
        // The 3.7.5 binaries are kept next to the 3.6.18 ones.
        LocalCommand.Result keys = host.exec("""
            set -eu
            cd /tmp/restore
            bin=/usr/local/bin
            $bin/etcdutl.3.7.5 snapshot restore snapshot.db --data-dir data >&2
            $bin/etcd.3.7.5 --data-dir data --listen-client-urls http://127.0.0.1:12379 \\
              --advertise-client-urls http://127.0.0.1:12379 \\
              --listen-peer-urls http://127.0.0.1:12380 >&2 &
            trap "kill $!; rm -rf /tmp/restore" EXIT
            for i in $(seq 100); do
              $bin/etcdctl --endpoints=http://127.0.0.1:12379 endpoint health >/dev/null 2>&1 && break
              sleep 0.1
            done
            $bin/etcdctl --endpoints=http://127.0.0.1:12379 get seed/ --prefix --count-only -w fields
            """);
        assertThat(keys.out()).as(keys.err()).contains("\"Count\" : " + seeded + "\n");
    }

    private static void seed(TestRoll roll) throws Failure, InterruptedException {
        try (LoadClient clients =
                LoadClient.start(roll.load("seed/").threads(20, 0).maxKeys(KEYS).keepKeys(true))) {
            while (roll.keys("seed/") < KEYS) {
                TimeUnit.MILLISECONDS.sleep(200);
            }
            assertThat(clients.stop().ok()).isTrue();
        }
    }
}
