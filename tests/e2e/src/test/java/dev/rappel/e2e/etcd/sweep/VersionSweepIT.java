package dev.rappel.e2e.etcd.sweep;

import dev.rappel.testkit.LabTest;
import org.junit.jupiter.api.Tag;

/** Sweeps the playbooks that change the version. */
@LabTest
@Tag("versions")
@Tag("slow")
final class VersionSweepIT extends SweepSuite {
    VersionSweepIT() {
        super("versions", SweepScenarios.VERSIONS);
    }
}
