package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Restores a cluster that lost its quorum, and rotates a cluster's CA. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
public final class RecoveryIT {

    public static final String TAKE = """
        - hosts: etcd
          become: true
          tasks:
            - name: Take a snapshot
              etcd.snapshot:
                folder: backups
              run_once: true
        """;

    public static final String DESTROY = "systemctl kill -s KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd";

    /** For the env style: the member's database then lags behind its WAL. A new cluster would never get its storage version so. */
    public static final String DELAY_COMMITS =
            "echo ETCD_BACKEND_BATCH_INTERVAL=1h >> /etc/etcd.env; systemctl restart etcd";

    private static TestSite site;

    @BeforeAll
    public static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void a_cluster_without_a_quorum_is_restored() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).withSeparateWal());
        put(roll, "kept");
        Path take = roll.written("take.yml", TAKE);
        assertThat(roll.rappel("run", take, "-y").status()).isZero();
        for (int i = 0; i < 5; i++) {
            put(roll, "lost");
        }
        Path playbook = Command.PLAYBOOKS.resolve("etcd-restore.yml");
        String snapshot = "etcd_snapshot=" + snapshot(roll.directory());

        LocalCommand.Result early = roll.rappel("plan", playbook, "-e", snapshot);
        assertThat(early.status()).isEqualTo(REFUSED);
        assertThat(early.out()).contains("the cluster is serving");
        for (String step : List.of("user add root:r", "user grant-role root root", "auth enable")) {
            assertThat(roll.cluster().etcdctl(step.split(" ", -1)).ok())
                    .as(step)
                    .isTrue();
        }
        LocalCommand.Result withoutCredentials = roll.rappel("plan", playbook, "-e", snapshot);
        assertThat(withoutCredentials.status()).isEqualTo(REFUSED);
        assertThat(withoutCredentials.out()).contains("the cluster is serving");
        assertThat(roll.cluster().etcdctl("--user", "root:r", "auth", "disable").ok())
                .isTrue();

        for (String gone : List.of("etcd2", "etcd3")) {
            roll.host(gone).exec(DESTROY);
        }
        LocalCommand.Result done =
                roll.rappel("run", playbook, "-y", "-e", snapshot, "--accept", "etcd-restore-newer-data");
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(done.out()).contains("the cluster is unavailable", "every write since", "is kept in");

        assertThat(roll.cluster()
                        .etcdctl("get", "k", "--print-value-only")
                        .out()
                        .strip())
                .isEqualTo("kept");
        // A watcher that resumes after revision 7 must be forced to start over.
        assertThat(roll.cluster().etcdctl("watch", "k", "--rev", "8").err())
                .contains("required revision has been compacted");
        assertThat(roll.host("etcd1").exec("ls /var/lib/etcd").out()).contains("member.before-");
        assertUnchanged(roll, playbook, "-e", snapshot);

        // A resumed restore keeps what the restored cluster has acknowledged; plans for the cluster
        // before it are stale.
        assertThat(roll.rappel("plan", take, "--out", "before.json").status()).isZero();
        roll.killAt("play_started.*After", playbook, "-e", snapshot, "-e", "etcd_restore_while_serving=true");
        String _ = roll.leader();
        put(roll, "after");
        LocalCommand.Result resumed = roll.resume(latestRun(roll));
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(roll.cluster()
                        .etcdctl("get", "k", "--print-value-only")
                        .out()
                        .strip())
                .isEqualTo("after");
        LocalCommand.Result stale = roll.runSaved("before.json");
        assertThat(stale.status()).isEqualTo(STALE_PLAN);
        assertThat(stale.err()).contains("but the host is now in cluster");
    }

    /** The kill may come too late, and only an unfinished run is resumed without its name. */
    private static String latestRun(TestRoll roll) throws Exception {
        try (Stream<Path> runs = Files.list(roll.directory().resolve("state/runs"))) {
            return runs.map(run -> run.getFileName().toString())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    @Test
    @Tag("slow")
    void a_new_ca_replaces_the_old_one() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Path files = roll.directory().resolve("certificates");
        CertificateAuthority old = roll.cluster().pki().orElseThrow();
        CertificateAuthority ca =
                CertificateAuthority.create(roll.directory().resolve("new"), KeyFormat.PKCS8, Clock.systemUTC());
        issue(ca, roll.cluster().members(), files);
        Path both = roll.written("both.pem", Files.readString(old.ca()) + Files.readString(ca.ca()));
        Path playbook = Command.PLAYBOOKS.resolve("etcd-renew-certificates.yml");
        String directory = "etcd_certificates=" + files;
        Path combined = files.resolve("etcd1/server.pem");
        Files.writeString(
                combined, Files.readString(files.resolve("etcd1/server-key.pem")) + Files.readString(combined));
        String secondStep;

        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("renewed/")
                .tls(ClientPemFiles.mutual(both, old.client(), old.clientKey()))
                .perSecond(TestRoll.RATE))) {
            LocalCommand.Result trust = roll.rappel("run", playbook, "-y", "-e", directory);
            assertThat(trust.status()).as(trust.out() + trust.err()).isZero();
            assertThat(trust.out()).contains("to trust the new CA", "then run this playbook");
            LocalCommand.Result renewed = roll.rappel("run", playbook, "-y", "-e", directory);
            assertThat(renewed.status()).as(renewed.out() + renewed.err()).isZero();
            assertThat(renewed.out()).contains("0 restarts", "the old CA is still trusted");
            secondStep = renewed.out()
                    .lines()
                    .filter(line -> line.startsWith("run  "))
                    .findFirst()
                    .orElseThrow()
                    .split(" +", -1)[1];
            report = clients.stop();
        }
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);

        String drop = "etcd_drop_old_authority=true";
        roll.killAt("task_ended.*Put the new files there", playbook, "-e", directory, "-e", drop);
        LocalCommand.Result gone = roll.resume();
        assertThat(gone.status()).as(gone.out() + gone.err()).isZero();
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec("cat /etc/etcd/pki/ca.pem").out().strip())
                    .isEqualTo(Files.readString(ca.ca()).strip());
        }
        assertUnchanged(roll, playbook, "-e", directory, "-e", drop);
        assertThat(roll.host("etcd1").exec("cat /etc/etcd/pki/server.pem").out())
                .contains("CERTIFICATE")
                .doesNotContain("KEY");

        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", secondStep, "-y"));
        assertThat(undo.status()).as(undo.out() + undo.err()).isEqualTo(4);
        assertThat(undo.out()).contains("would not have the CA that signed");

        for (String host : roll.hosts()) {
            roll.host(host).exec("cd /etc/etcd/pki && for f in server* peer*; do cat .$f.rappel-before >$f; done");
        }
        LocalCommand.Result repair = roll.rappel("run", playbook, "-y", "-e", directory);
        assertThat(repair.status()).as(repair.out() + repair.err()).isZero();
    }

    /** Issues each member's certificates under the file names that the lab uses. */
    public static void issue(CertificateAuthority ca, List<LabMember> members, Path directory) throws Exception {
        for (LabMember member : members) {
            Path own = Files.createDirectories(directory.resolve(member.name()));
            for (String kind : List.of("server", "peer")) {
                CertificateAuthority.Identity identity = ca.issue(
                        member.name(), List.of(member.name(), member.address(), "127.0.0.1", "localhost"), ca.newKey());
                Files.writeString(own.resolve(kind + ".pem"), identity.certificate());
                Files.writeString(own.resolve(kind + "-key.pem"), identity.key());
            }
        }
        Files.copy(ca.ca(), directory.resolve("ca.pem"));
    }

    private static void assertUnchanged(TestRoll roll, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result again = roll.rappel(
                "plan",
                playbook,
                Stream.concat(Stream.of("--detailed-exitcode"), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(again.status()).as(again.out() + again.err()).isZero();
    }

    private static void put(TestRoll roll, String value) throws Exception {
        assertThat(roll.cluster().etcdctl("put", "k", value).ok()).isTrue();
    }

    /** Returns the oldest snapshot in a working directory. */
    public static Path snapshot(Path directory) throws Exception {
        try (Stream<Path> files = Files.list(directory.resolve("backups"))) {
            return files.filter(f -> f.toString().endsWith(".db"))
                    .min(Comparator.comparingLong(f -> f.toFile().lastModified()))
                    .orElseThrow();
        }
    }
}
