package dev.rappel.engine.fleet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A line of a {@link FleetLog}. */
public sealed interface FleetEntry {
    Instant at();

    /**
     * The first line.
     *
     * @param by the user and machine that started the run
     * @param revision absent in the logs of older versions
     */
    record Started(
            Instant at, FleetRequest request, RolloutPolicy policy, int shards, String by, Optional<Revision> revision)
            implements FleetEntry {}

    /**
     * An operator has resumed the run, possibly with another policy or edited files.
     *
     * @param accepted the names of the hazards that the command has accepted
     */
    record Resumed(Instant at, RolloutPolicy policy, Optional<Revision> revision, List<String> accepted)
            implements FleetEntry {
        public Resumed {
            accepted = List.copyOf(accepted);
        }
    }

    /** Replaces the records of some clusters, atomically. */
    record Updated(Instant at, List<ClusterRecord> clusters) implements FleetEntry {
        public Updated {
            clusters = List.copyOf(clusters);
        }
    }
}
