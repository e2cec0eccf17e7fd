package dev.rappel.e2e.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.LocalCommand;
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

/** All the way up from 3.4 and down again, each in one command, while clients write. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
final class UpgradeIT {
    private static final int RATE = 100;
    private static final EtcdVersion OLD_35 = new EtcdVersion(3, 5, 36);
    private static final EtcdVersion NEW_36 = new EtcdVersion(3, 6, 17);
    private static final EtcdVersion NEW_37 = new EtcdVersion(3, 7, 4);

    @Test
    void a_cluster_of_3_4_goes_up_to_3_7_and_down_to_3_5_and_nothing_is_lost(TestSite site)
            throws Exception {

        TestRoll roll = site.cluster(ClusterSpec.of(3, Playbook34.TOO_OLD));
        Path releases = Files.createDirectory(roll.folder().resolve("releases"));
        for (EtcdVersion version : List.of(OLD_35, NEW_36, NEW_37)) {
            Path archive = site.release(version).archive();
            Files.createSymbolicLink(releases.resolve(archive.getFileName()), archive);
        }
        wasLarger(roll);
        LoadReport felt;
        try (LoadClient clients = LoadClient.start(roll.load("up/").perSecond(RATE))) {
            goes(roll, NEW_37);
            cleansUp(roll);
            goes(roll, OLD_35);
            anotherPatch(site, roll);
            felt = clients.stop();
        }
        assertThat(felt.verdict()).as(felt.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    /** Members that were removed long ago are still in a store that 3.5 keeps beside its own. */
    private static void wasLarger(TestRoll roll) throws Exception {
        LocalCommand.Result added;
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        do {
            // A cluster of some seconds takes nobody in.
            added =
                    roll.cluster()
                            .etcdctl(
                                    "member",
                                    "add",
                                    "gone",
                                    "--learner",
                                    "--peer-urls=http://gone:2380");
        } while (added.err().contains("unhealthy cluster") && System.nanoTime() < end);
        assertThat(added.ok()).as(added.err()).isTrue();
        String id = added.out().replaceFirst("(?s)^Member +([0-9a-f]+).*", "$1");
        assertThat(roll.cluster().etcdctl("member", "remove", id).ok()).as(id).isTrue();
    }

    private static void anotherPatch(TestSite site, TestRoll roll) throws Exception {
        EtcdVersion patch = new EtcdVersion(3, 5, 33);
        LocalCommand.Result done =
                roll.rappel(
                        "run",
                        Command.PLAYBOOKS.resolve("etcd-patch.yml"),
                        "-y",
                        "-e",
                        "etcd_archive=" + site.release(patch).archive());
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        roll.isWholly(patch.toString());
    }

    private static void goes(TestRoll roll, EtcdVersion target) throws Exception {
        Path playbook = Command.PLAYBOOKS.resolve("etcd-change-version.yml");
        List<String> words = List.of("-e", "etcd_target=" + target, "-e", "etcd_archives=releases");
        LocalCommand.Result done = roll.rappel("run", playbook, with(words, "-y"));
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        roll.isWholly(target.toString());
        LocalCommand.Result again =
                roll.rappel("plan", playbook, with(words, "--detailed-exitcode"));
        assertThat(again.status()).as(again.out() + again.err()).isZero();
    }

    private static String[] with(List<String> words, String last) {
        return Stream.concat(words.stream(), Stream.of(last)).toArray(String[]::new);
    }

    private static void cleansUp(TestRoll roll) throws Exception {
        String old = "/usr/local/bin/etcd.3.6.17";
        assertThat(roll.host("etcd1").exec("test -e " + old).ok()).isTrue();
        LocalCommand.Result done =
                roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-clean-up.yml"), "-y");
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(done.out()).contains(old);
        assertThat(roll.host("etcd1").exec("test -e " + old).ok()).isFalse();
        assertThat(roll.host("etcd1").exec("ls /var/lib/rappel/etcd").out()).doesNotContain("3.");
        roll.isWholly("3.7.4");
    }
}
