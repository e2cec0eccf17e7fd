package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Downgrades from 3.7 through 3.6 to 3.5, and rolls back to 3.7. Many options are renamed between
 * these versions, 3.5 members do not report whether a downgrade has finished, and their WAL entries
 * crash 3.7.1 at startup.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class Downgrade36IT {

    @Test
    void members_with_a_config_file_are_downgraded_and_rolled_back_without_data_loss(TestSite site) throws Exception {

        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.EARLY_37)
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .style(ConfigStyle.FILE)
                .flag("watch-progress-notify-interval", "5m"));
        LocalCommand.Result first = roll.run();
        assertThat(first.status()).as(first.out() + first.err()).isZero();
        roll.lead("etcd2");
        String archive = "etcd_archive=" + site.release(Playbook34.OLD).archive();

        LoadReport report;
        LocalCommand.Result down;
        try (LoadClient clients = LoadClient.start(roll.load("roll/").perSecond(TestRoll.RATE))) {
            down = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-downgrade-3.6-to-3.5.yml"), "-y", "-e", archive);
            report = clients.stop();
        }
        assertThat(down.status()).as(down.out() + down.err()).isZero();
        assertThat(down.out()).contains("experimental-watch-progress-notify-interval");
        roll.assertAllOn("3.5.37");
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        assertThat(report.leadership().changes()).isEqualTo(1);
        assertThat(roll.rolled(1)).containsExactly("etcd1", "etcd3", "etcd2");

        LocalCommand.Result back = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-back-to-3.6.yml"), "-y");
        assertThat(back.status()).as(back.out() + back.err()).isZero();
        roll.assertAllOn(NEW.toString());

        Path cancel = Command.PLAYBOOKS.resolve(TestRoll.CANCEL);
        assertThat(roll.host("etcd3").exec("systemctl stop etcd").ok()).isTrue();
        LocalCommand.Result missing = roll.rappel("plan", cancel);
        assertThat(missing.status()).as(missing.out() + missing.err()).isEqualTo(4);
        assertThat(missing.out()).contains("and etcd3 does not", "-e etcd_old_archive=");
        LocalCommand.Result later = roll.rappel("plan", cancel, "-e", "etcd_old_archive=" + later(site));
        assertThat(later.status()).as(later.out() + later.err()).isZero();
        assertThat(later.out()).contains("3.6.18 → 3.7.5", "0 blocked");
        assertThat(roll.host("etcd3").exec("systemctl start etcd").ok()).isTrue();

        LocalCommand.Result up = roll.rappel("run", cancel, "-y");
        assertThat(up.status()).as(up.out() + up.err()).isZero();
        assertThat(up.out()).contains("written by 3.5, which crash 3.7.0 to 3.7.3");
        roll.assertAllOn(TestSite.EARLY_37.toString());
    }

    /** The archive of a 3.7 that can read WAL entries written by 3.5. */
    private static Path later(TestSite site) throws Exception {
        return site.release(OLD).archive();
    }
}
