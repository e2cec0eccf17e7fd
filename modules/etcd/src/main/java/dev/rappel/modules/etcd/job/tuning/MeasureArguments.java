package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.time.Duration;
import java.util.List;

/** Arguments of {@code etcd.measure}. */
public record MeasureArguments(
        @Doc("How long to measure; `0s` uses each member's metrics since its start. Round trips are sampled every"
                + " 30 seconds, so allow ten minutes for them. The plan and the run each measure separately.")
        @DefaultFromVariable("etcd_measure_for")
        @DefaultValue("0s")
        @ExampleValue("10m")
        Duration time,

        @Doc("The desired heartbeat interval, in milliseconds; 0 derives it from the network.")
        @DefaultFromVariable("etcd_heartbeat")
        @DefaultValue("0")
        @ExampleValue("500")
        long heartbeat,

        @Doc("The desired election timeout, in milliseconds; 0 means ten heartbeats.")
        @DefaultFromVariable("etcd_election")
        @DefaultValue("0")
        @ExampleValue("5000")
        long election,

        @FlattenedRecord MemberAccess access)
        implements EtcdArguments {
    public MeasureArguments {
        if (heartbeat < 0 || election < 0 || (election > 0 && heartbeat == 0)) {
            throw new IllegalArgumentException(
                    "`heartbeat` and `election` are milliseconds; `election` needs `heartbeat`");
        }
        if (heartbeat > 0 && !wanted(heartbeat, election).valid()) {
            throw new IllegalArgumentException("`election` must be at least 5 heartbeats and at most 50000");
        }
    }

    private static ElectionTimers wanted(long heartbeat, long election) {
        return new ElectionTimers(heartbeat, election == 0 ? 10 * heartbeat : election);
    }

    /** Chooses the timers for a round-trip time, keeping the current ones if they suit it. */
    ElectionTimers timers(double roundTrip, List<ElectionTimers> now) {
        if (heartbeat > 0) {
            return wanted(heartbeat, election);
        }
        boolean same = now.stream().distinct().count() == 1;
        return same && now.getFirst().isSuitableFor(roundTrip) ? now.getFirst() : ElectionTimers.of(roundTrip);
    }
}
