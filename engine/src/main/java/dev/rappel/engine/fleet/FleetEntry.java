package dev.rappel.engine.fleet;

import java.time.Instant;
import java.util.List;

/** A line of a {@link FleetLog}. */
public sealed interface FleetEntry {
    Instant at();

    /**
     * The first line.
     *
     * @param by the user and machine that started the run
     */
    record Started(Instant at, FleetRequest request, RolloutPolicy policy, int shards, String by)
            implements FleetEntry {}

    /** An operator has resumed the run, possibly with another policy. */
    record Resumed(Instant at, RolloutPolicy policy) implements FleetEntry {}

    /** Replaces the records of some clusters, atomically. */
    record Updated(Instant at, List<ClusterRecord> clusters) implements FleetEntry {
        public Updated {
            clusters = List.copyOf(clusters);
        }
    }
}
