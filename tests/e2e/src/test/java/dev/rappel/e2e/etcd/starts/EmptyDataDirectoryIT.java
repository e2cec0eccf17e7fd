package dev.rappel.e2e.etcd.starts;

import static dev.rappel.e2e.etcd.starts.Play.RESTART;
import static dev.rappel.e2e.etcd.starts.Play.setOption;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One start check from its blocker to its waiver and the rollback. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class EmptyDataDirectoryIT {
    @Test
    void a_restart_on_an_empty_directory_is_blocked_and_rolled_back_if_waived(TestSite site) throws Exception {
        StartLab lab = new StartLab(site.cluster(StartLab.spec(1, TestSite.NEW)));
        lab.exec("mkdir -m 700 /srv/etcd");
        Play play = Play.of(setOption("DATA_DIR", "/srv/etcd"), RESTART);

        String hazards = lab.assertBlocked(play).hazards("data-dir");
        lab.run(play.with("--accept", hazards)).expect(ROLLED_BACK);

        lab.exec("test -f /srv/etcd/member/snap/db; not grep -q kept /srv/etcd/member/snap/db");
        assertThat(lab.exec("serves kept; option DATA_DIR")).isEqualTo("/var/lib/etcd");
    }
}
