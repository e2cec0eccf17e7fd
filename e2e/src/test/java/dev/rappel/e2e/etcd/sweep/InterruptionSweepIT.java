package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One fixed trial of the sweep, whatever the {@link SweepSuite}s sample. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class InterruptionSweepIT {
    @Test
    void a_downgrade_that_is_killed_halfway_is_resumed(TestSite site) throws Exception {
        SweepScenario downgrade = SweepScenarios.VERSIONS.stream()
                .filter(scenario -> TestRoll.DOWN.equals(scenario.name() + ".yml"))
                .findFirst()
                .orElseThrow();
        SweepTrial.Result result =
                new SweepTrial(site, downgrade).play(List.of(SweepMove.RESUME), new SweepMoment.Share(60));
        assertThat(result.findings()).isEmpty();
        assertThat(result.interruptions()).isOne();
    }
}
