package dev.rappel.e2e.etcd.sweep;

import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** Sweeps the playbooks that restore a cluster, replace members and renew certificates. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class RecoverySweepIT extends SweepSuite {
    RecoverySweepIT() {
        super("recovery", SweepScenarios.RECOVERY);
    }
}
