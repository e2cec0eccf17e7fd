package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.PAUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Downgrades a cluster that has a learner, with {@code etcd_allow_learners}. */
@LabTest
@Tag("versions")
@Tag("slow")
final class DowngradeLearner37IT {
    @Test
    void five_voters_and_a_learner_go_through_a_pause_and_back() throws Exception {
        TestSite site = TestSite.up(LabName.of("learner5"), 6, TestSite.variedHosts());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(5, OLD).withLearner());
            Path down = Command.PLAYBOOKS.resolve(TestRoll.DOWN);
            String allow = "etcd_allow_learners=true";
            assertThat(roll.plan().out()).contains("etcd-learner");

            LocalCommand.Result paused = roll.rappel("run", down, "-y", "-e", allow, "--stop-after", "2");
            assertThat(paused.status()).as(paused.out() + paused.err()).isEqualTo(PAUSED);
            assertThat(paused.out()).contains("etcd6 is a learner");
            LocalCommand.Result rest = roll.resume();
            assertThat(rest.status()).as(rest.out() + rest.err()).isZero();
            roll.assertAllOn(NEW.toString());

            LocalCommand.Result back = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-back-to-3.7.yml"), "-y");
            assertThat(back.status()).as(back.out() + back.err()).isZero();
            roll.assertAllOn(OLD.toString());
            assertOnlyLearner(roll, "etcd6");
        } finally {
            site.down();
        }
    }

    @Test
    void a_learner_is_downgraded_with_the_voters_and_stays_a_learner() throws Exception {
        TestSite site = TestSite.up(LabName.of("learner37"), 4, TestSite.variedHosts());
        try {
            // The learner is the play's first host, through which the cluster is queried.
            TestRoll roll = site.cluster(ClusterSpec.of(3, OLD)
                            .tls(TlsMode.mutual(KeyFormat.PKCS8))
                            .withLearner())
                    .withInventoryOf("etcd4", "etcd1", "etcd2", "etcd3");
            roll.lead("etcd2");
            URI[] voters = roll.cluster().members().stream()
                    .filter(m -> !m.learner())
                    .map(LabMember::clientUrl)
                    .map(URI::create)
                    .toArray(URI[]::new);
            LocalCommand.Result run;
            LoadReport report;
            try (LoadClient clients =
                    LoadClient.start(roll.load("roll/", voters).perSecond(200))) {
                run = roll.rappel(
                        "run", Command.PLAYBOOKS.resolve(TestRoll.DOWN), "-y", "-e", "etcd_allow_learners=true");
                report = clients.stop();
            }
            System.out.println(report.text());
            assertThat(run.status()).as(run.out() + run.err()).isZero();
            roll.assertAllOn(NEW.toString());
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(report.leadership().changes()).isEqualTo(1);
            assertThat(roll.rolled(1)).containsExactly("etcd4", "etcd1", "etcd3", "etcd2");
            assertOnlyLearner(roll, "etcd4");
        } finally {
            site.down();
        }
    }

    private static void assertOnlyLearner(TestRoll roll, String name) throws Exception {
        assertThat(roll.cluster().status().members())
                .filteredOn(m -> m.answer().orElseThrow().learner())
                .singleElement()
                .satisfies(m -> assertThat(m.member().name()).isEqualTo(name));
    }
}
