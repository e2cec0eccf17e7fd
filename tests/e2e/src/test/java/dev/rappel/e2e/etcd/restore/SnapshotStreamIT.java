package dev.rappel.e2e.etcd.restore;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A snapshot's stream does not harm the member that sends it. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("recovery")
@Tag("slow")
final class SnapshotStreamIT {
    private static final String OPEN_STREAMS = """
        curl -s http://127.0.0.1:2379/metrics | awk '/grpc_method="Snapshot"/ { n += /started/ ? $2 : /handled/ ? -$2 : 0 } END { print n + 0 }'""";

    private final TestRoll roll;
    private final Path backup;

    SnapshotStreamIT(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.lead("etcd3");
        backup = roll.written("backup.yml", """
            - {hosts: etcd, become: true, tasks: [{etcd.snapshot: {folder: backups}, run_once: true}]}
            """);
        exec(roll, "etcd1", """
            head -c 1000000 /dev/urandom >/tmp/value
            for n in $(seq 30); do etcdctl put "large$n" </tmp/value; done""");
    }

    /** Starts a backup from etcd1 through a link so slow that it takes a minute. */
    private FutureTask<LocalCommand.Result> beginSlowly() throws Exception {
        exec(roll, "etcd1", """
            /usr/sbin/nft 'table inet link { chain c { type filter hook output priority 0; tcp sport 22 limit rate over 500 kbytes/second drop; }; }'""");
        FutureTask<LocalCommand.Result> run = roll.begin(backup);
        roll.until(run, () -> exec(roll, "etcd1", OPEN_STREAMS).equals("1"));
        return run;
    }

    @AfterEach
    void restoreLink() throws Exception {
        exec(roll, "etcd1", "/usr/sbin/nft delete table inet link");
    }

    @Test
    void it_gives_way_to_a_defragmentation_and_starts_again_elsewhere() throws Exception {
        FutureTask<LocalCommand.Result> run = beginSlowly();

        exec(roll, "etcd1", "etcdctl defrag --endpoints http://127.0.0.1:2379 --command-timeout 2m");

        LocalCommand.Result result = run.get();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("given way to a defragmentation");
    }

    @Test
    void it_ends_on_the_host_after_the_link_is_cut() throws Exception {
        FutureTask<LocalCommand.Result> run = beginSlowly();

        exec(roll, "etcd1", "/usr/sbin/nft insert rule inet link c tcp sport 22 drop");

        exec(roll, "etcd1", "until [ \"$(" + OPEN_STREAMS + ")\" = 0 ]; do sleep 1; done");
        exec(roll, "etcd1", "/usr/sbin/nft flush chain inet link c");
        LocalCommand.Result result = run.get();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("starting the snapshot again");
        try (Stream<Path> files = Files.list(roll.directory().resolve("backups"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".db"))).hasSize(1);
        }
    }
}
