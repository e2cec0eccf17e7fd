package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five members: the largest cluster that the lab supports. */
@LabTest
@Tag("versions")
@Tag("slow")
final class DowngradeFive37IT {
    @Test
    void five_members_are_downgraded_with_the_leader_last() throws Exception {
        TestSite site = TestSite.up(LabName.of("five37"), 5, HostOptions.standard());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(5, OLD).tls(TlsMode.mutual(KeyFormat.SEC1)));
            roll.lead("etcd1");
            LocalCommand.Result run;
            LoadReport report;
            try (LoadClient clients = LoadClient.start(roll.load("roll/").perSecond(200))) {
                run = roll.run();
                report = clients.stop();
            }
            System.out.println(report.text());
            assertThat(run.status()).as(run.out() + run.err()).isZero();
            roll.assertAllOn(NEW.toString());
            assertThat(report.verdict()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(report.leadership().changes()).isEqualTo(1);
            assertThat(Outage.of(roll))
                    .extracting(Outage::host)
                    .isEqualTo(List.of("etcd2", "etcd3", "etcd4", "etcd5", "etcd1"));
        } finally {
            site.down();
        }
    }
}
