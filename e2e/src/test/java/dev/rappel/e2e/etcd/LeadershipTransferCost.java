package dev.rappel.e2e.etcd;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import java.time.Duration;
import java.util.List;

/** Measures how many requests a leadership transfer alone fails. */
final class LeadershipTransferCost {
    private static final int TIMES = 3;
    private static final Duration BEFORE = Duration.ofMillis(700);
    private static final Duration AFTER = Duration.ofMillis(1500);

    private LeadershipTransferCost() {}

    /**
     * Returns the maximum number of failed requests over several transfers, and at least the number
     * of client threads, each of which always has a request in flight.
     */
    static long cost(TestRoll roll, LoadSpec load) throws Failure, InterruptedException {
        long max = (long) load.writers() + load.readers();
        for (int i = 0; i < TIMES; i++) {
            try (LoadClient client = LoadClient.start(load.prefix("hand-over-" + i + "/"))) {
                Thread.sleep(BEFORE);
                String from = roll.leader();
                List<String> others = roll.cluster().status().members().stream()
                        .map(LabMemberStatus::member)
                        .map(m -> m.name())
                        .filter(name -> !name.equals(from))
                        .toList();
                roll.lead(others.get(i % others.size()));
                Thread.sleep(AFTER);
                LoadReport report = client.stop();
                max = Math.max(max, report.writes().failed() + report.reads().failed());
            }
        }
        return max;
    }
}
