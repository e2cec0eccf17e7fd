package dev.rappel.e2e.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.load.CallFigures;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import java.util.Set;
import java.util.stream.Stream;

/** What one leadership transfer costs the clients. */
public final class LeadershipTransferCost {
    /** etcd refuses calls at once for as long as the transfer takes, so their number only measures the machine. */
    private static final Set<String> REFUSALS = Set.of("raft proposal dropped", "leader changed");

    private LeadershipTransferCost() {}

    /** Asserts one transfer, and that besides its refusals no more calls failed than were in flight at one moment. */
    public static void assertIsAll(LoadSpec load, LoadReport report) {
        assertThat(report.leadership().changes()).as(report.text()).isEqualTo(1);
        long lost = Stream.of(report.writes(), report.reads())
                .flatMap(calls -> calls.errors().stream())
                .filter(error -> !REFUSALS.contains(error.kind().reason()))
                .mapToLong(CallFigures.ErrorCount::count)
                .sum();
        assertThat(lost).as(report.text()).isLessThanOrEqualTo((long) load.writers() + load.readers());
    }
}
