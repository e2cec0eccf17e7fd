package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Backups on an encrypted rclone remote, and a restore on a machine that has nothing else. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class RemoteBackupIT {
    private static final String REMOTE = "etcd_backup_remote=vault:prod";

    /** Debian's rclone opens no S3 remote while this variable is set, not even one without TLS. */
    private static final String CA_BUNDLE = "AWS_CA_BUNDLE";

    @TempDir
    private Path storage;

    private TestRoll roll;

    @BeforeEach
    void up(TestSite site) throws Exception {
        if (!LocalCommand.of("sh", "-c", "command -v rclone").run().ok()) {
            LocalCommand.of("sh", "-c", "apt-get update -qq && apt-get install -y -qq rclone")
                    .within(Duration.ofMinutes(5))
                    .expect();
        }
        roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Files.writeString(
                storage.resolve("rclone.conf"),
                "[vault]\ntype = crypt\nremote = %s/bucket\npassword = %s"
                        .formatted(storage, rclone("obscure", "test")));
    }

    @Test
    void a_new_machine_restores_from_the_remote_and_a_loss_of_data_prunes_no_good_snapshot() throws Exception {
        put("order", 5);
        backUp(0);
        String good = snapshots().getFirst();
        DirectoryDeleter.delete(roll.directory().resolve("backups"));
        for (String host : roll.hosts()) {
            roll.host(host).exec("systemctl stop etcd; rm -rf /var/lib/etcd/member");
        }
        roll.cluster().startAgain(ProgressListener.NO_OP);
        put("empty", 1);

        assertThat(backUp(FAILED)).contains("has lost data", "vault:prod/" + good, "etcd-backup-after-data-loss");
        put("heartbeat", 9);
        backUp(FAILED);
        assertThat(snapshots()).hasSize(2).contains(good);
        assertThat(metrics()).containsPattern("before_data_loss\\{.*} 1").containsPattern("uploaded\\{.*} 1");

        assertThat(rappel(REFUSED, "etcd-restore", "-e", "etcd_snapshot=vault:prod/none.db"))
                .contains("rclone lsl vault:prod/");
        rappel(0, "etcd-restore", "-e", "etcd_snapshot=vault:prod/" + good, "-e", "etcd_restore_while_serving=true");
        assertThat(roll.cluster()
                        .etcdctl("get", "", "--prefix", "--keys-only")
                        .out()
                        .strip())
                .isEqualTo("order");
        backUp(0);
        assertThat(snapshots()).hasSize(3).contains(good);
    }

    @Test
    void an_upload_that_is_refused_or_corrupted_is_no_backup_and_prunes_nothing() throws Exception {
        backUp(0);
        List<String> faults =
                List.of("exit 7", "kill -KILL $$", "for last do :; done; echo garbage | $rclone rcat \"$last\"; exit");
        for (String fault : faults) {
            replaceRclone("copyto", fault);
            assertThat(backUp(FAILED)).contains("nothing was pruned").doesNotContain("rolled back");
            assertThat(metrics()).containsPattern("uploaded\\{.*} 0").containsPattern("rappel_run_success\\S* 0");
        }
        assertThat(BackupIT.files(roll, ".db")).hasSize(4);
        assertThat(snapshots()).hasSize(1);
    }

    @Test
    void an_s3_key_needs_no_permission_to_create_buckets() throws Exception {
        try (S3Server server = S3Server.start(storage)) {
            useBucket(server, S3Server.LIMITED_KEY);
            assertThat(backUp(FAILED)).contains("nothing was pruned").containsPattern("NoSuchBucket|AccessDenied");
            useBucket(server, S3Server.ADMIN_KEY);
            backUp(0);
            String first = snapshots().getFirst();

            useBucket(server, S3Server.LIMITED_KEY);
            assertThat(backUp(0)).contains("copied to vault:prod/").doesNotContain("1 changed");
            assertThat(snapshots()).hasSize(1).doesNotContain(first);
            rappel(0, "etcd-backup", "-e", "etcd_backup_remote=vault:new", "-e", "etcd_backups=new");
        }
    }

    @Test
    void a_refused_deletion_reports_the_upload_and_names_the_setting_that_avoids_it() throws Exception {
        backUp(0);
        replaceRclone("deletefile", "exit 1");

        assertThat(backUp(FAILED)).containsPattern("(?s)help:.*etcd_backup_prune_remote=false");
        assertThat(metrics()).containsPattern("uploaded\\{.*} 1").containsPattern("rappel_run_success\\S* 0");
        rappel(0, "etcd-backup", "-e", REMOTE, "-e", "etcd_backup_keep=1", "-e", "etcd_backup_prune_remote=false");
        assertThat(snapshots()).hasSize(3);
        assertThat(BackupIT.files(roll, ".db")).hasSize(1);
    }

    /** Makes Rappel's rclone run a script, in which {@code $rclone} is the real one, before a subcommand. */
    private void replaceRclone(String subcommand, String script) throws Exception {
        String rclone =
                LocalCommand.of("sh", "-c", "command -v rclone").expect().out().strip();
        Path wrapper = Files.writeString(
                storage.resolve("rclone"),
                "#!/bin/sh\nrclone=%s\ncase $* in *%s*) %s ;; esac\nexec $rclone \"$@\"\n"
                        .formatted(rclone, subcommand, script));
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    }

    private void useBucket(S3Server server, String key) throws Exception {
        Files.writeString(
                storage.resolve("rclone.conf"),
                "[s3]\n%s[vault]\ntype = crypt\nremote = s3:%s\npassword = %s"
                        .formatted(server.rcloneOptions(key), S3Server.BUCKET, rclone("obscure", "test")));
    }

    @Test
    void a_snapshot_with_authentication_is_announced_and_restored_without_credentials() throws Exception {
        assertThat(roll.cluster().etcdctl("user", "add", "root:secret").ok()).isTrue();
        assertThat(roll.cluster().etcdctl("auth", "enable").ok()).isTrue();
        rappel(0, "etcd-backup", "-e", "etcd_auth_user=root", "-e", "etcd_auth_password=secret");
        for (String host : roll.hosts()) {
            roll.host(host).exec(RecoveryIT.DESTROY);
        }

        assertThat(rappel(0, "etcd-restore", "-e", "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory())))
                .contains("enabled in the snapshot");
    }

    private void put(String key, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            assertThat(roll.cluster()
                            .etcdctl("put", key, "v", "--command-timeout=30s", "--dial-timeout=30s")
                            .ok())
                    .isTrue();
        }
    }

    /** Returns the snapshots on the remote that have their metadata. */
    private List<String> snapshots() throws Exception {
        return rclone("lsf", "vault:prod", "--include", "*.json")
                .lines()
                .map(name -> name.replace(".json", ""))
                .toList();
    }

    private String metrics() throws IOException {
        return Files.readString(storage.resolve("backup.prom"));
    }

    private String backUp(int status) throws Exception {
        return rappel(
                status, "etcd-backup", "-e", REMOTE, "-e", "etcd_backup_keep=1", "--metrics", storage + "/backup.prom");
    }

    private String rclone(String... arguments) throws Exception {
        return LocalCommand.of(
                        Stream.concat(Stream.of("rclone"), Stream.of(arguments)).toList())
                .with("RCLONE_CONFIG", storage + "/rclone.conf")
                .with(CA_BUNDLE, "")
                .expect()
                .out();
    }

    private String rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = new Command(roll.directory())
                .of(Stream.concat(Stream.of("run", "-y", "-i", roll.inventory().toString()), Stream.of(arguments))
                        .toList())
                .with("RCLONE_CONFIG", storage + "/rclone.conf")
                .with(CA_BUNDLE, "")
                .with("PATH", storage + ":" + System.getenv("PATH"))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
