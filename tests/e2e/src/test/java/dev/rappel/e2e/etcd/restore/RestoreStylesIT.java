package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores a cluster that is down, from before its version change and from a backup, however its members are run. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class RestoreStylesIT {
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");

    @ParameterizedTest
    @EnumSource(names = {"ENV", "DOCKER", "PODMAN"})
    void the_kept_version_is_put_back_on_request_however_often_the_run_is_killed(ConfigStyle style) throws Exception {
        ClusterSpec cluster = ClusterSpec.of(3, TestSite.OLD).style(style);
        TestRoll roll = TestSite.up(LabSpec.of(LabName.of("restore-" + style.word()), HostOptions.standard(), cluster)
                .next(TestSite.NEW));
        try {
            assertThat(roll.cluster().etcdctl("put", "k", "before").ok()).isTrue();
            expect(0, roll.rappel("run", Command.PLAYBOOKS.resolve(TestRoll.DOWN), "-y"));
            String snapshot = "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory());
            assertThat(roll.cluster().etcdctl("put", "k", "after").ok()).isTrue();
            onEachHost(roll, "systemctl stop etcd");

            assertThat(expect(REFUSED, roll.rappel("plan", RESTORE, "-e", snapshot)))
                    .contains("-e etcd_restore_binaries=true");
            roll.killAt(
                    event("act_ended", "Stage the restored data"),
                    RESTORE,
                    "-e",
                    snapshot,
                    "-e",
                    "etcd_restore_binaries=true",
                    "--accept",
                    "etcd-restore-newer-data");
            for (String event : List.of(
                    event("act_started", "Replace the binary"),
                    event("act_ended", "Replace the binary"),
                    event("act_started", "Restart with the restored data"),
                    event("act_ended", "Restart with the restored data"),
                    event("task_ended", "Restart with the restored data"))) {
                new Command(roll.directory()).killAt(event, List.of("resume", "-y"));
            }
            expect(0, roll.resume());
            roll.assertAllOn(TestSite.OLD.toString());
            assertThat(roll.cluster().etcdctl("get", "k").out()).contains("before");

            onEachHost(roll, "systemctl stop etcd; rm -rf /var/lib/etcd/*");
            expect(0, roll.rappel("run", RESTORE, "-y", "-e", snapshot));
            assertThat(roll.cluster().etcdctl("get", "k").out()).contains("before");
        } finally {
            roll.site().down();
        }
    }

    private static String event(String name, String task) {
        return "(?m)^(?=.*\"" + name + "\")(?=.*" + task + ")";
    }

    private static void onEachHost(TestRoll roll, String script) throws Exception {
        for (String host : roll.hosts()) {
            roll.host(host).exec(script);
        }
    }

    private static String expect(int status, LocalCommand.Result result) {
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
