package dev.rappel.e2e.etcd.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Upgrades from 3.4 to 3.7 and downgrades to 3.5, each in one command, and changes the patch version. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class UpgradeIT {
    private static final EtcdVersion NEW_37 = new EtcdVersion(3, 7, 5);

    @Test
    void a_3_4_cluster_is_upgraded_to_3_7_and_downgraded_to_3_5_without_data_loss(TestSite site) throws Exception {

        TestRoll roll = site.cluster(ClusterSpec.of(3, Playbook34.TOO_OLD));
        Path releases = Files.createDirectory(roll.directory().resolve("releases"));
        for (EtcdVersion version : List.of(Playbook34.OLD, TestSite.NEW, NEW_37)) {
            Path archive = site.release(version).archive();
            Files.createSymbolicLink(releases.resolve(archive.getFileName()), archive);
        }
        addAndRemoveMember(roll);
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("up/").perSecond(TestRoll.RATE))) {
            changeVersion(roll, NEW_37);
            cleanUp(roll);
            changeVersion(roll, Playbook34.OLD);
            report = clients.stop();
        }
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    @Test
    void a_cluster_moves_to_an_older_patch_without_data_loss(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, NEW_37));
        String archive = "etcd_archive=" + site.release(TestSite.OLD).archive();
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("patch/").perSecond(TestRoll.RATE))) {
            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-patch.yml"), "-e", archive);
            roll.assertAllOn(TestSite.OLD.toString());
            report = clients.stop();
        }
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    /** Adds and removes a member, because removed members linger in the v2 store of 3.5. */
    private static void addAndRemoveMember(TestRoll roll) throws Exception {
        LocalCommand.Result added;
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        do {
            // etcd rejects new members during a cluster's first seconds.
            added = roll.cluster().etcdctl("member", "add", "gone", "--learner", "--peer-urls=http://gone:2380");
        } while (added.err().contains("unhealthy cluster") && System.nanoTime() < end);
        assertThat(added.ok()).as(added.err()).isTrue();
        String id = added.out().replaceFirst("(?s)^Member +([0-9a-f]+).*", "$1");
        assertThat(roll.cluster().etcdctl("member", "remove", id).ok()).as(id).isTrue();
    }

    private static void changeVersion(TestRoll roll, EtcdVersion target) throws Exception {
        Path playbook = Command.PLAYBOOKS.resolve("etcd-change-version.yml");
        List<String> arguments = List.of("-e", "etcd_target=" + target, "-e", "etcd_archives=releases");
        LocalCommand.Result done = roll.rappel("run", playbook, with(arguments, "-y"));
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        roll.assertAllOn(target.toString());
        LocalCommand.Result again = roll.rappel("plan", playbook, with(arguments, "--detailed-exitcode"));
        assertThat(again.status()).as(again.out() + again.err()).isZero();
    }

    private static String[] with(List<String> arguments, String last) {
        return Stream.concat(arguments.stream(), Stream.of(last)).toArray(String[]::new);
    }

    private static void cleanUp(TestRoll roll) throws Exception {
        String old = "/usr/local/bin/etcd." + TestSite.NEW;
        assertThat(roll.host("etcd1").exec("test -e " + old).ok()).isTrue();
        LocalCommand.Result done = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-clean-up.yml"), "-y");
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(done.out()).contains(old);
        assertThat(roll.host("etcd1").exec("test -e " + old).ok()).isFalse();
        assertThat(roll.host("etcd1").exec("ls /var/lib/rappel/etcd").out()).doesNotContain("3.");
        roll.assertAllOn("3.7.5");
    }
}
