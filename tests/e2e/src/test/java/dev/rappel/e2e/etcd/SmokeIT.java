package dev.rappel.e2e.etcd;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.sweep.StartFault;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The lab test of {@code ./mvnw verify}. Its steps share one cluster and one load to keep that command short. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("smoke")
final class SmokeIT {
    private static final Path DOWNGRADE = Command.PLAYBOOKS.resolve(TestRoll.DOWN);
    private static final int RATE = 50;
    private static final int ROLLED_BACK = 8;

    @Test
    void a_downgrade_under_load_is_rolled_back_killed_and_resumed(TestSite site) throws Exception {
        // Releases that are built at the same time share Go's caches.
        var _ = Parallel.all(List.of(OLD, NEW), site::release);
        // 3.6 does not start with this feature gate, so the downgrade must remove it.
        TestRoll roll = site.cluster(ClusterSpec.of(3, OLD)
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .flag("feature-gates", "FastLeaseKeepAlive=true"));
        // The inventory lists the leader first.
        roll.lead("etcd1");

        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("smoke/").perSecond(RATE))) {
            failAndRollBack(roll);
            killAndResume(roll);
            report = clients.stop();
        }

        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
    }

    private static void failAndRollBack(TestRoll roll) throws Exception {
        StartFault fault = new StartFault(roll);
        fault.install();
        fault.activate();

        Operator.run(roll, ROLLED_BACK, DOWNGRADE);

        fault.assertRolledBack("etcd2");
        assertThat(Outage.assertOneAtATime(roll)).containsOnly("etcd2");
        fault.deactivate();
    }

    private static void killAndResume(TestRoll roll) throws Exception {
        roll.killAt(
                "(?m)^(?=.*act_started)(?=.*Restart the member)(?=.*\"etcd3\")",
                DOWNGRADE,
                "-e",
                "etcd_archive=" + roll.site().release(NEW).archive());
        assertThat(roll.versions()).containsEntry("etcd2", NEW.toString()).containsEntry("etcd1", OLD.toString());
        String finished = roll.processes().get("etcd2");
        assertThat(new Command(roll.directory()).run(List.of("status")).out())
                .contains("etcd on etcd3 was interrupted");

        LocalCommand.Result resumed = roll.resume();

        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        roll.assertAllOn(NEW.toString());
        assertThat(roll.processes()).containsEntry("etcd2", finished);
        assertThat(Outage.assertOneAtATime(roll)).containsOnlyOnce("etcd1").endsWith("etcd3", "etcd1");
    }
}
