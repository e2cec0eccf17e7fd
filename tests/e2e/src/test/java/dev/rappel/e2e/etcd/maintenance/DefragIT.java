package dev.rappel.e2e.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A cluster that ran out of space accepts writes again after defragmentation. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
public final class DefragIT {
    public static final int QUOTA = 24_000_000;

    /** One key is written until its old values fill the quota. */
    public static final String FILL = """
        head -c 1000000 /dev/zero | tr '\\0' x > /tmp/value
        for i in $(seq 40); do
          /usr/local/bin/etcdctl --endpoints "$1" put filler < /tmp/value >/dev/null || exit 0
        done
        exit 1
        """;

    @Test
    void a_full_cluster_accepts_writes_again(TestSite site) throws Exception {

        TestRoll roll =
                site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("quota-backend-bytes", Integer.toString(QUOTA)));
        String url = roll.cluster().members().getFirst().clientUrl();
        LocalCommand.Result full = roll.host("etcd1").exec(FILL, url);
        assertThat(full.ok()).as(full.out() + full.err()).isTrue();
        assertThat(roll.cluster().etcdctl("put", "a", "b").err()).contains("space exceeded");

        LocalCommand.Result done = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-defrag.yml"), "-y");
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(done.out()).contains("were old revisions");
        assertThat(roll.cluster().etcdctl("put", "a", "b").ok()).isTrue();
        assertThat(roll.cluster().status().members().stream().flatMap(m -> m.answer().stream()))
                .hasSize(3);

        LocalCommand.Result again =
                roll.rappel("plan", Command.PLAYBOOKS.resolve("etcd-defrag.yml"), "--detailed-exitcode");
        assertThat(again.status()).as(again.out() + again.err()).isZero();
    }
}
