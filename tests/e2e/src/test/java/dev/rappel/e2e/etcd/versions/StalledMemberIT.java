package dev.rappel.e2e.etcd.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Downgrades a cluster whose members stall in turn, as under a defragmentation from cron. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class StalledMemberIT {
    private static final String STALL = """
        pid=$(systemctl show -p MainPID --value etcd)
        [ "$pid" = 0 ] || { kill -STOP "$pid"; sleep 8; kill -CONT "$pid"; } || :
        """;

    @Test
    void short_stalls_do_not_end_a_downgrade(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        FutureTask<LocalCommand.Result> run = roll.begin(Command.PLAYBOOKS.resolve(TestRoll.DOWN));
        roll.until(run, () -> new Command(roll.directory()).notes().hasStarted("Check the cluster health"));

        int stalls = 0;
        while (!run.isDone()) {
            var _ = Operator.exec(roll, roll.hosts().get(stalls++ % 3), STALL);
            Thread.sleep(Duration.ofSeconds(4));
        }

        assertThat(run.get().status()).as(run.get().out() + run.get().err()).isZero();
        assertThat(stalls).isGreaterThan(1);
        roll.assertAllOn(TestSite.NEW.toString());
    }
}
