package dev.rappel.e2e.etcd.versions;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.release.Release;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A partial upgrade from 3.4 to 3.5: two members run 3.5 and one 3.4, so the cluster version is
 * still 3.4. A 3.4 before 3.4.32 would start on the 3.5 data but leave stale metadata that a later
 * 3.5 trusts, so the rollback is refused.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class Return34IT {
    /** Requests per second, of writers and of readers. */
    private static final int RATE = 300;

    private static final String ANY = "etcd_any_patch=true";

    @Test
    void a_mixed_cluster_is_not_rolled_back_to_a_3_4_that_leaves_stale_3_5_metadata(TestSite site) throws Exception {
        Release old = Playbook34.release(Playbook34.TOO_OLD);
        Release next = Playbook34.release(Playbook34.OLD);

        TestRoll roll = site.cluster(ClusterSpec.of(3, old.version()).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        for (String name : List.of("etcd1", "etcd2")) {
            LabHost host = roll.host(name);
            host.put(next.etcd(), "/usr/local/bin/etcd", "0755", "root:root");
            assertThat(host.exec("systemctl restart etcd").ok()).isTrue();
            roll.leader();
        }
        Path playbook = roll.written("back.yml", Playbook34.withoutConfiguration());
        LoadReport report;
        try (LoadClient client = LoadClient.start(roll.load("back/").perSecond(RATE))) {
            LocalCommand.Result refused = roll.rappel("run", playbook, Playbook34.to(old, "-y", "-e", ANY));
            report = client.stop();
            assertThat(refused.status()).as(refused.out() + refused.err()).isEqualTo(REFUSED);
            assertThat(refused.out() + refused.err())
                    .contains("next-cluster-version-compatible")
                    .contains("etcd-back-to-3.5.yml");
        }
        assertThat(report.ok()).as(report.text()).isTrue();
        assertThat(report.leadership().changes()).isZero();
        assertThat(roll.versions().values()).containsExactly("3.5.37", "3.5.37", "3.4.23");
    }
}
