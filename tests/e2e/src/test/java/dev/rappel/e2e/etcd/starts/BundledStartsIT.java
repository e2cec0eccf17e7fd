package dev.rappel.e2e.etcd.starts;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.OddCluster;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The bundled playbooks make the same start checks, and accept the same waivers. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class BundledStartsIT {
    private final TestSite site;

    BundledStartsIT(TestSite site) {
        this.site = site;
    }

    private TestRoll singleMember() throws Exception {
        return site.cluster(StartLab.spec(1, TestSite.NEW));
    }

    private static void assertPortInUseBlocks(StartLab lab, String host, String playbook, String variables)
            throws Exception {
        lab.exec(host, "mark_log; take_port 2379");
        try {
            StartLab.Outcome blocked = lab.runBundled(playbook, "-e", variables);
            blocked.expect(REFUSED);

            StartLab.Outcome waived =
                    lab.runBundled(playbook, "-e", variables, "--accept", blocked.hazards("listen-urls"));
            assertThat(waived.status()).as(waived.output()).isNotIn(0, REFUSED);
            lab.exec(host, "exits_with 'address already in use'");
        } finally {
            lab.exec(host, "release_port");
        }
    }

    @Test
    void a_restore_needs_its_port() throws Exception {
        StartLab lab = new StartLab(singleMember());
        String snapshot = new OddCluster(lab.roll()).backUp();
        lab.exec("stop");

        assertPortInUseBlocks(lab, "etcd1", "etcd-restore", snapshot);
    }

    @Test
    void a_join_needs_its_port() throws Exception {
        StartLab lab = new StartLab(singleMember().withInventoryOf("etcd1", "etcd2"));

        assertPortInUseBlocks(lab, "etcd2", "etcd-replace-member", "etcd_join_timeout=20s");
    }

    @Test
    void a_new_cluster_needs_its_port() throws Exception {
        StartLab lab = new StartLab(singleMember());
        lab.roll().cluster().wipe();
        Path archive = site.release(TestSite.NEW).archive();

        assertPortInUseBlocks(lab, "etcd1", "etcd-create", "{etcd_tls: false, etcd_archive: " + archive + "}");
    }

    @Test
    void the_preflight_reports_a_member_that_would_lose_its_data() throws Exception {
        StartLab lab = new StartLab(singleMember());
        lab.exec("mkdir -p /srv/empty; set_option DATA_DIR /srv/empty");
        Play play = Play.of("etcd.preflight: {to: 3.7.5}");

        String hazards = lab.assertBlocked(play).hazards("data-dir");

        lab.run(play.with("--accept", hazards)).expect(0);
    }
}
