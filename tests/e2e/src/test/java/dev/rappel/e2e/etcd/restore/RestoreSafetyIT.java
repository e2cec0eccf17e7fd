package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A restore neither splits nor overwrites a live cluster, and its revisions only go up. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class RestoreSafetyIT {
    private static final String WHILE_SERVING = "etcd_restore_while_serving=true";

    /** Blocks connections to the other hosts' members, with the verdict that is appended. */
    private static final String CUT_OFF = """
        nft add table inet cut_off && nft flush table inet cut_off &&
        nft add chain inet cut_off output '{ type filter hook output priority -10; }' &&
        nft add rule inet cut_off output oif != lo tcp dport 2379-2380 \
        """;

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void members_that_serve_are_never_left_out() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Path snapshot = takeSnapshot(roll);
        roll.host("etcd1").exec("systemctl stop etcd");
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-l", "etcd1", "-e", WHILE_SERVING))
                .contains("etcd2 (https:", "etcd3 (https:", "two clusters");

        // Only the inventory names the others now.
        roll.host("etcd1")
                .exec("rm -rf /var/lib/etcd/member; sed -i -E 's/,etcd[23]=[^, ]*//g'"
                        + " /etc/systemd/system/etcd.service; systemctl daemon-reload");
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-l", "etcd1")).contains("two clusters");

        roll.host("etcd2").exec("systemctl kill -s KILL etcd; systemctl stop etcd");
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-l", "etcd1")).contains("etcd-restore-old-member-runs");
        assertThat(restore(roll, 0, "run", snapshot, "-y", "-l", "etcd1", "--accept", "etcd-restore-old-member-runs"))
                .contains("etcd is not running", "running without a quorum", "following the clock");
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-e", WHILE_SERVING))
                .contains("split by a restore");
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-l", "etcd2,etcd3"))
                .contains("two clusters");
    }

    @Test
    void foreign_snapshots_and_database_files_are_restored_with_rising_revisions() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).withSeparateWal());
        assertThat(roll.cluster().etcdctl("put", "k", "first").ok()).isTrue();
        Path snapshot = takeSnapshot(roll);
        Path metadata = Path.of(snapshot + ".json");
        Files.writeString(
                metadata, Files.readString(metadata).replaceFirst("\"cluster\" : \"\\w+\"", "\"cluster\" : \"f00\""));
        String accept = "etcd_restore_from_cluster=f00";
        assertThat(restore(roll, REFUSED, "plan", snapshot, "-e", WHILE_SERVING))
                .contains("etcd-restore-other-cluster", "cluster f00");
        assertThat(restore(roll, 0, "run", snapshot, "-y", "-e", WHILE_SERVING, "-e", accept))
                .contains("all of the hosts' data is replaced")
                .doesNotContain("already restored");
        assertThat(restore(roll, 0, "run", snapshot, "-y")).contains("already restored");
        assertThat(restore(roll, 0, "plan", snapshot, "-e", WHILE_SERVING)).contains("one that it was restored from");

        assertThat(roll.cluster().etcdctl("put", "k", "second").ok()).isTrue();
        long seen = revision(roll);
        roll.host("etcd1").exec("systemctl stop etcd");
        Path copy = Files.write(
                roll.directory().resolve("copy.db.gz"),
                Base64.getMimeDecoder()
                        .decode(roll.host("etcd1")
                                .exec("gzip -c /var/lib/etcd/member/snap/db | base64")
                                .out()));
        assertThat(restore(roll, 0, "run", copy, "-y", "-e", WHILE_SERVING)).contains("copy of member/snap/db");
        assertThat(roll.cluster()
                        .etcdctl("get", "k", "--print-value-only")
                        .out()
                        .strip())
                .isEqualTo("second");
        assertThat(revision(roll)).isGreaterThan(seen);

        seen = revision(roll);
        restore(roll, 0, "run", snapshot, "-y", "-e", WHILE_SERVING);
        assertThat(revision(roll)).isGreaterThan(seen);
    }

    @Test
    void a_host_that_is_cut_off_is_restored_only_once_its_peers_are_down() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        Path snapshot = takeSnapshot(roll);
        roll.host("etcd1").exec("systemctl stop etcd");
        try {
            for (String verdict : List.of("drop", "reject with tcp reset")) {
                LocalCommand.Result rule = roll.host("etcd1").exec(CUT_OFF + verdict);
                assertThat(rule.ok()).as(rule.err()).isTrue();
                assertThat(restore(roll, REFUSED, "plan", snapshot, "-l", "etcd1"))
                        .contains("etcd2 (https:", "etcd3 (https:", "the cluster is still serving");
            }
            for (String host : List.of("etcd2", "etcd3")) {
                roll.host(host).exec("systemctl kill -s KILL etcd; systemctl stop etcd");
            }
            assertThat(restore(roll, 0, "run", snapshot, "-y", "-l", "etcd1")).contains("etcd is not running");
        } finally {
            roll.host("etcd1").exec("nft delete table inet cut_off");
        }

        // etcd1 is lost too, and the data of etcd2 shows nothing of the revisions that etcd1 has served.
        assertThat(roll.cluster().etcdctl("put", "k", "seen").ok()).isTrue();
        long seen = revision(roll);
        roll.host("etcd1").exec(RecoveryIT.DESTROY);
        restore(roll, 0, "run", snapshot, "-y", "-l", "etcd2");
        assertThat(revision(roll)).isGreaterThan(seen);
    }

    @Test
    void a_stopped_run_offers_resume_only_until_a_restore_replaces_its_cluster() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Path snapshot = takeSnapshot(roll);
        String other = failedRun(roll);
        String dropIn = "/run/systemd/system/etcd.service.d";
        Operator.exec(roll, "etcd3", """
            mkdir -p %1$s; printf '[Unit]\\nRefuseManualStart=yes\\n' >%1$s/refuse.conf; systemctl daemon-reload
            """.formatted(dropIn));
        LocalCommand.Result failed;
        try {
            failed = roll.rappel(
                    "run",
                    Command.PLAYBOOKS.resolve("etcd-restore.yml"),
                    "-y",
                    "-e",
                    "etcd_snapshot=" + snapshot,
                    "-e",
                    WHILE_SERVING);
        } finally {
            Operator.exec(roll, "etcd3", "rm " + dropIn + "/refuse.conf; systemctl daemon-reload");
        }
        String kept = Operator.exec(roll, "etcd3", "ls -d /var/lib/etcd/member.before-*");
        assertThat(failed.out().replaceAll("\\s+", " ")).containsPattern("etcd3 ((?!etcd[12]).)* kept in " + kept);
        String first = resumable(failed.out());
        assertThat(resumable(status(roll, first))).isEqualTo(first);
        Operator.exec(roll, "etcd3", "systemctl start etcd");
        String _ = roll.leader();
        assertOvertaken(roll, other);

        restore(roll, 0, "run", snapshot, "-y", "-e", WHILE_SERVING);

        assertThat(status(roll, first))
                .contains("has since repeated it")
                .doesNotContain("rappel resume " + first, "rappel undo " + first, "rappel plan");
        LocalCommand.Result resumed = roll.resume(first);
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isEqualTo(REFUSED);
    }

    @Test
    void a_restore_of_stopped_members_counts_as_a_replacement_too() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Path snapshot = takeSnapshot(roll);
        String other = failedRun(roll);
        for (String host : List.of("etcd1", "etcd2", "etcd3")) {
            Operator.exec(roll, host, "systemctl kill -s KILL etcd; systemctl stop etcd");
        }

        restore(roll, 0, "run", snapshot, "-y");

        LocalCommand.Result undone = new Command(roll.directory()).run(List.of("undo", "-y"));
        assertThat(undone.status()).as(undone.out() + undone.err()).isEqualTo(REFUSED);
        assertOvertaken(roll, other);
    }

    /** Returns the name of a run that is bound to the cluster, and can be resumed. */
    private static String failedRun(TestRoll roll) throws Exception {
        Path failing = roll.written(
                "fails.yml", "[{hosts: etcd, become: true, tasks: [{etcd.member: {}}, {command: /bin/false}]}]");
        return resumable(roll.rappel("run", failing, "-y").out());
    }

    private static String resumable(String output) {
        return Operator.remedy(output, "rappel resume (\\d\\S+)").group(1);
    }

    private static String status(TestRoll roll, String run) throws Exception {
        return new Command(roll.directory()).run(List.of("status", run)).out();
    }

    /** The run offers a plan that works, and no {@code resume}, which is refused. */
    private static void assertOvertaken(TestRoll roll, String run) throws Exception {
        String status = status(roll, run);
        assertThat(status).doesNotContain("rappel resume " + run, "rappel undo " + run);
        String plan = Operator.remedy(status, "rappel (plan .*)").group(1);
        LocalCommand.Result planned = new Command(roll.directory()).run(List.of(plan.split(" ")));
        assertThat(planned.status()).as(planned.out() + planned.err()).isZero();
        LocalCommand.Result resumed = roll.resume(run);
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isEqualTo(STALE_PLAN);
    }

    private static Path takeSnapshot(TestRoll roll) throws Exception {
        assertThat(roll.rappel("run", roll.written("take.yml", RecoveryIT.TAKE), "-y")
                        .status())
                .isZero();
        return RecoveryIT.snapshot(roll.directory());
    }

    private static long revision(TestRoll roll) throws Exception {
        return Long.parseLong(roll.cluster()
                .etcdctl("get", "k", "-w", "json")
                .out()
                .replaceFirst("(?s).*?\"revision\":(\\d+).*", "$1"));
    }

    /** Returns the output with its white space collapsed. */
    private static String restore(TestRoll roll, int status, String verb, Path snapshot, String... options)
            throws Exception {
        LocalCommand.Result result = roll.rappel(
                verb,
                Command.PLAYBOOKS.resolve("etcd-restore.yml"),
                Stream.concat(Stream.of("-e", "etcd_snapshot=" + snapshot), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out().replaceAll("\\s+", " ");
    }
}
