package dev.rappel.e2e.etcd.restore;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore keeps the writes that a member still has, and leaves a cluster that works. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class RestoreSurvivorIT {
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");
    private static final Path CLEAN_UP = Command.PLAYBOOKS.resolve("etcd-clean-up.yml");
    private static final String NEWER_DATA = "etcd-restore-newer-data";
    private static final String KILL = "systemctl kill -s KILL etcd; systemctl stop etcd";

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void writes_that_only_the_wal_of_an_excluded_member_has_are_restored() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).withSeparateWal());
        exec(roll, "etcd3", RecoveryIT.DELAY_COMMITS);
        String snapshot = backUpAndWrite(roll);
        assertHasAllWrites(roll, "etcd3");
        exec(roll, "etcd3", KILL);
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd1", RecoveryIT.DESTROY + "; systemctl disable -q etcd");

        String blocked = run(roll, REFUSED, RESTORE, "-l", "etcd1", "-e", snapshot);
        assertThat(blocked).contains(NEWER_DATA, "in its WAL");
        String survivor = remedy(blocked, "add -e (etcd_snapshot_from=\\w+)").group(1);
        run(roll, 0, RESTORE, "-l", "etcd1", "-e", snapshot, "-e", survivor);

        assertHasAllWrites(roll, "etcd1");
        assertThat(exec(roll, "etcd1", "systemctl is-enabled etcd")).isEqualTo("enabled");
        try (Stream<Path> files = Files.list(roll.directory().resolve("backups"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".db")))
                    .hasSize(2)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    @Tag("slow")
    void a_restore_from_a_running_member_survives_a_kill_at_each_step() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        exec(roll, "etcd1", RecoveryIT.DELAY_COMMITS);
        String _ = backUpAndWrite(roll);
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd3", RecoveryIT.DESTROY);
        String survivor = "etcd_snapshot_from=etcd1";

        roll.killAt("applying the entries", RESTORE, "-e", survivor);
        for (String event : List.of(
                event("act_ended", "Save the survivor"),
                event("act_ended", "Stage the restored data"),
                event("act_ended", "/var/lib/etcd/member") + "(?=.*etcd1)",
                event("(act_started|task_ended)", "Restart with the restored data"),
                event("task_ended", "Restart with the restored data"))) {
            new Command(roll.directory()).killAt(event, List.of("resume", "-y"));
        }
        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();

        assertHasAllWrites(roll, "etcd3");
        exec(roll, "etcd1", "etcdctl put after restore");
        assertThat(run(roll, 0, RESTORE, "-e", survivor)).contains("nothing is restored");

        // After another loss, the same command must not fall back on the copy of the first.
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd3", RecoveryIT.DESTROY);
        exec(roll, "etcd1", KILL);
        run(roll, 0, RESTORE, "-e", survivor);
        assertThat(exec(roll, "etcd2", "etcdctl get after --print-value-only")).isEqualTo("restore");
    }

    @Test
    @Tag("slow")
    void a_user_that_was_added_after_the_snapshot_is_newer_data() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Path snapshot = roll.directory().resolve("before.db");
        String saved =
                exec(roll, "etcd1", "etcdctl put a b >&2; etcdctl snapshot save /root/a.db >&2; base64 /root/a.db");
        Files.write(snapshot, Base64.getMimeDecoder().decode(saved));
        exec(roll, "etcd1", "etcdctl user add app:secret; systemctl stop etcd");
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd3", RecoveryIT.DESTROY);

        assertThat(run(roll, REFUSED, RESTORE, "-e", "etcd_snapshot=" + snapshot))
                .contains(NEWER_DATA, "changes of users or roles");
        run(roll, 0, RESTORE, "-e", "etcd_snapshot_from=etcd1");

        assertThat(exec(roll, "etcd2", "etcdctl user list")).isEqualTo("app");
    }

    @Test
    @Tag("slow")
    void older_data_needs_an_acceptance_and_the_newer_is_deleted_only_on_request() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String snapshot = backUpAndWrite(roll);
        exec(roll, "etcd1", "systemctl stop etcd; cp -a /var/lib/etcd/member/snap/db /root/db");
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd3", RecoveryIT.DESTROY);
        assertThat(run(roll, REFUSED, RESTORE, "-e", snapshot, "-e", "etcd_restore_while_serving=true"))
                .as("that waiver is for a cluster that serves")
                .contains(NEWER_DATA);

        exec(roll, "etcd1", "truncate -s 8192 /var/lib/etcd/member/snap/db");
        assertThat(Operator.plan(roll, RESTORE, "-e", snapshot)).doesNotContain(NEWER_DATA);
        assertThat(run(roll, REFUSED, RESTORE, "-e", "etcd_snapshot_from=etcd1"))
                .contains("damaged");
        exec(roll, "etcd1", "mv /root/db /var/lib/etcd/member/snap/db");

        roll.killAt(event("act_ended", "Stage the restored data"), RESTORE, "-e", snapshot, "--accept", NEWER_DATA);
        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(roll.keys("order/")).isEqualTo(1);

        String kept = run(roll, 0, CLEAN_UP);
        assertThat(exec(roll, "etcd1", "ls /var/lib/etcd")).contains("member.before-");
        run(roll, 0, CLEAN_UP, "-e", remedy(kept, "add -e (\\w+=true)").group(1));
        assertThat(exec(roll, "etcd1", "ls /var/lib/etcd")).doesNotContain("member.before-");

        for (String host : roll.hosts()) {
            exec(roll, host, KILL);
        }
        assertThat(Operator.plan(roll, RESTORE, "-e", snapshot))
                .as("the revision is only bumped")
                .doesNotContain(NEWER_DATA);
    }

    @Test
    @Tag("slow")
    void a_survivor_that_is_behind_the_backups_is_a_hazard() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        String _ = backUpAndWrite(roll);
        exec(roll, "etcd1", "systemctl stop etcd");
        exec(roll, "etcd2", "etcdctl --command-timeout 30s put missed yes");
        run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        exec(roll, "etcd2", RecoveryIT.DESTROY);
        exec(roll, "etcd3", RecoveryIT.DESTROY);

        String blocked = run(roll, REFUSED, RESTORE, "-e", "etcd_snapshot_from=etcd1");
        run(roll, 0, RESTORE, "-e", remedy(blocked, "-e (etcd_snapshot=\\S+)").group(1));

        assertThat(roll.keys("missed")).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void an_alarm_is_a_hazard_until_the_restore_can_disarm_it() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).flag("quota-backend-bytes", "1000000"));
        exec(
                roll,
                "etcd1",
                "while head -c 200000 /dev/zero | tr '\\0' x | etcdctl put big; do :; done; sleep 1; ! etcdctl put k v");
        run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        String snapshot = "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
        for (String host : roll.hosts()) {
            exec(roll, host, RecoveryIT.DESTROY + "; sed -i 's/BYTES=.*/BYTES=500000/' /etc/etcd.env");
        }
        assertThat(run(roll, REFUSED, RESTORE, "-e", snapshot)).contains("etcd-restore-keeps-alarm");
        assertThat(Operator.plan(roll, RESTORE, "-e", snapshot, "--accept", "etcd-restore-keeps-alarm"))
                .contains("0 blocked");

        for (String host : roll.hosts()) {
            exec(roll, host, "sed -i /QUOTA/d /etc/etcd.env");
        }
        run(roll, 0, RESTORE, "-e", snapshot);
        exec(roll, "etcd2", "etcdctl put k v");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"3.4.45, ENV", "3.5.37, ENV", "3.6.18, ENV", "3.7.5, DOCKER", "3.7.5, PODMAN", "3.7.5, KUBEADM"})
    void every_version_and_kind_of_member_replays_its_wal(String version, ConfigStyle style) throws Exception {
        assumeTrue(
                ReleaseStore.ofThisUser()
                        .obtain(EtcdVersion.parse(version), ReleaseArch.current(), ProgressListener.NO_OP)
                        .isPresent(),
                "etcd " + version + " is not available");
        ClusterSpec plain = ClusterSpec.of(1, EtcdVersion.parse(version)).style(style);

        ClusterSpec cluster = style == ConfigStyle.ENV ? plain : plain.flag("backend-batch-interval", "1h");
        TestRoll roll =
                TestSite.up(LabSpec.of(LabName.of("survivor-" + style.word()), HostOptions.standard(), cluster));
        try {
            if (style == ConfigStyle.ENV) {
                exec(roll, "etcd1", RecoveryIT.DELAY_COMMITS);
            }
            String _ = backUpAndWrite(roll);

            assertThat(run(
                            roll,
                            0,
                            RESTORE,
                            "-e",
                            "etcd_snapshot_from=etcd1",
                            "--accept",
                            "etcd-restore-while-serving"))
                    .contains("applying the entries");

            assertThat(roll.keys("order/")).isEqualTo(5);
        } finally {
            roll.site().down();
        }
    }

    /** Returns the variable that names the snapshot, which has one of the five keys. */
    private static String backUpAndWrite(TestRoll roll) throws Exception {
        assertThat(roll.cluster().etcdctl("put", "order/1", "paid").ok()).isTrue();
        run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        String lease = roll.cluster().etcdctl("lease", "grant", "3600").out().split(" ", -1)[1];
        for (int order = 2; order <= 5; order++) {
            assertThat(roll.cluster()
                            .etcdctl("put", "order/" + order, "paid", "--lease", lease)
                            .ok())
                    .isTrue();
        }
        return "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
    }

    private static void assertHasAllWrites(TestRoll roll, String host) throws Exception {
        assertThat(exec(roll, host, "etcdctl get --prefix order/ --keys-only | grep -c order/"))
                .isEqualTo("5");
    }

    private static String event(String name, String text) {
        return "(?m)^(?=.*\"" + name + "\")(?=.*" + text + ")";
    }
}
