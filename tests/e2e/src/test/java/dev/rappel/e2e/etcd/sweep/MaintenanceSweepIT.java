package dev.rappel.e2e.etcd.sweep;

import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** Sweeps the playbooks that restart, tune, back up and check a cluster. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class MaintenanceSweepIT extends SweepSuite {
    MaintenanceSweepIT() {
        super("maintenance", SweepScenarios.MAINTENANCE);
    }
}
