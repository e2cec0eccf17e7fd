package dev.rappel.cli.rehearse;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.load.LeaseReport;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.WatchReport;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Everything that the {@link Verdict} of a rehearsal rests on.
 *
 * @param voters the number of voting members
 * @param runs the runs that took place, in order
 * @param writes whether the load client could read its acknowledged writes back
 */
record Observations(
        int voters,
        List<Run> runs,
        Coverage coverage,
        Data data,
        LoadReport.Verdict writes,
        LeaseReport leases,
        WatchReport watches) {
    /**
     * One run on the twin.
     *
     * @param skippedEverything whether it changed nothing because its tasks do not apply to the twin
     * @param allowsOutage whether one of its plays allows or plans an outage
     * @param quorumLoss the longest time without a quorum
     * @param longestGap the longest time in which no read, or no write, succeeded
     * @param period when the load client saw it run
     */
    record Run(
            String title,
            Optional<Failure> failure,
            boolean skippedEverything,
            boolean allowsOutage,
            Duration quorumLoss,
            Duration longestGap,
            Period period) {}

    /** An interval of time, including both ends. */
    record Period(Instant from, Instant to) {
        boolean overlaps(Period other) {
            return !from.isAfter(other.to) && !other.from.isAfter(to);
        }
    }

    /**
     * How the playbook's run on the twin compares with what it would do in production.
     *
     * @param unplannable why production has no plan that could run
     * @param missing the planned changes that the twin did not perform
     * @param notRestarted the hosts whose pending restart the playbook would perform in production, but not on the twin
     * @param needingAnsible the tasks that were skipped because only ansible-core can execute them
     */
    record Coverage(
            Optional<Failure> unplannable,
            List<MissingChanges.Missing> missing,
            List<String> notRestarted,
            List<String> needingAnsible) {}

    /** The result of comparing the twin's data with production's snapshot. */
    sealed interface Data {
        record Compared(SnapshotComparison comparison) implements Data {}

        record Unknown(Failure failure) implements Data {}
    }
}
