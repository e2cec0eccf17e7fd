package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.time.Duration;

/** Proves that etcd's own tool can restore a snapshot, without touching a member or its data. */
@FunctionalInterface
public interface TestRestore {
    /**
     * Restores the snapshot into a temporary directory, and removes that again.
     *
     * @param host runs the member that the snapshot was taken from
     * @throws Failure if the snapshot cannot be restored, or if that cannot be tested
     */
    void run(HostAccess host, String unit, SnapshotFile snapshot, Duration timeout)
            throws Failure, InterruptedException;
}
