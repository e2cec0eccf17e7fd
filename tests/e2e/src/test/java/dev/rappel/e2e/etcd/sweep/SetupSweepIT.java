package dev.rappel.e2e.etcd.sweep;

import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** Sweeps the playbooks that create a cluster, or change its URLs. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class SetupSweepIT extends SweepSuite {
    SetupSweepIT() {
        super("setup", SetupScenarios.ALL);
    }
}
