package dev.rappel.engine.fleet;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.text.KnownSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A fleet run as its log has it.
 *
 * @param runningShards the shards whose process is alive
 */
public record RecordedFleet(Path directory, FleetState state, Set<Integer> runningShards) {
    public RecordedFleet {
        runningShards = Set.copyOf(runningShards);
    }

    public String name() {
        return String.valueOf(directory.getFileName());
    }

    public FleetRequest request() {
        return state.start().request();
    }

    public boolean isRunning() {
        return !runningShards.isEmpty();
    }

    public boolean isDone() {
        return FleetState.outcome(clusters()).isEmpty();
    }

    /** Returns the clusters. Those that were running when their process was killed are interrupted. */
    public List<ClusterRecord> clusters() {
        return state.clusters().stream()
                .map(cluster ->
                        cluster.state() == ClusterRecord.State.RUNNING && !runningShards.contains(cluster.shard())
                                ? cluster.in(ClusterRecord.State.INTERRUPTED)
                                : cluster)
                .toList();
    }

    /** Returns the command that continues the run; empty if it is running or done. */
    public List<NextCommand> next() {
        return isRunning() || isDone()
                ? List.of()
                : List.of(new NextCommands(request().plan(), new KnownSecrets()).resume(name()));
    }
}
