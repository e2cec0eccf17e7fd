package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restore is planned only once the members show that the quorum is lost. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@SharedLab.Size(4)
final class RestoreEvidenceIT {
    private static final String TAKE_SNAPSHOT = """
        - hosts: etcd
          become: true
          tasks:
            - etcd.snapshot: {folder: backups}
              run_once: true
        """;

    /** Only connections from the host itself, as Rappel's are: other clients are still served. */
    private static final String REJECT_LOCAL_CLIENTS = """
        nft add table inet local_clients &&
        nft add chain inet local_clients input '{ type filter hook input priority -10; }' &&
        nft add rule inet local_clients input iif lo tcp dport 2379 reject with tcp reset
        """;

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @Test
    void members_that_cannot_be_queried_block_it_until_they_are_down() throws Exception {
        TestRoll roll =
                site.cluster(ClusterSpec.of(3, TestSite.NEW).withLearner().tls(TlsMode.mutual(KeyFormat.PKCS8)));
        assertThat(roll.rappel("run", roll.written("take.yml", TAKE_SNAPSHOT), "-y")
                        .status())
                .isZero();

        for (String host : roll.hosts()) {
            LocalCommand.Result rule = roll.host(host).exec(REJECT_LOCAL_CLIENTS);
            assertThat(rule.ok()).as(rule.err()).isTrue();
        }
        assertBlocked(plan(roll));
        for (String host : roll.hosts()) {
            roll.host(host).exec("nft delete table inet local_clients");
        }
        LocalCommand.Result learner = plan(roll, "-l", "etcd4");
        assertThat(learner.status()).as(learner.out() + learner.err()).isEqualTo(REFUSED);
        assertThat(learner.out()).contains("the cluster is still serving");

        // One voter restarts without a quorum, one is stopped, one fails to start.
        roll.host("etcd2").exec("systemctl kill -s KILL etcd; systemctl stop etcd");
        roll.host("etcd3")
                .exec("systemctl kill -s KILL etcd; systemctl stop etcd; head -c 65536 /dev/urandom"
                        + " >/var/lib/etcd/member/snap/db; systemctl start --no-block etcd");
        roll.host("etcd1").exec("systemctl kill -s KILL etcd; systemctl restart --no-block etcd");
        LocalCommand.Result lost = plan(roll);
        assertThat(lost.status()).as(lost.out() + lost.err()).isZero();
        assertThat(lost.out()).contains("every write since");
    }

    private static void assertBlocked(LocalCommand.Result plan) {
        assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(REFUSED);
        assertThat(plan.out()).contains("the cluster may still be serving");
    }

    private static LocalCommand.Result plan(TestRoll roll, String... options) throws Exception {
        Path snapshot = RecoveryIT.snapshot(roll.directory());
        return roll.rappel(
                "plan",
                Command.PLAYBOOKS.resolve("etcd-restore.yml"),
                Stream.concat(Stream.of("-e", "etcd_snapshot=" + snapshot), Stream.of(options))
                        .toArray(String[]::new));
    }
}
