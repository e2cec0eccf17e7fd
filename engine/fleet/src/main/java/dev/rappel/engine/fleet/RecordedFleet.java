package dev.rappel.engine.fleet;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.secret.KnownSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fleet run as its log has it.
 *
 * @param runningShards the shards whose process is alive
 * @param reversals the commands that take back the changed clusters, if they have been looked up
 */
public record RecordedFleet(Path directory, FleetState state, Set<Integer> runningShards, List<NextCommand> reversals) {
    public RecordedFleet {
        runningShards = Set.copyOf(runningShards);
        reversals = List.copyOf(reversals);
    }

    public RecordedFleet(Path directory, FleetState state, Set<Integer> runningShards) {
        this(directory, state, runningShards, List.of());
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

    /** Returns the command that continues the run, then those that take it back; empty if it is running or done. */
    public List<NextCommand> next() {
        return isRunning() || isDone()
                ? List.of()
                : Stream.concat(
                                Stream.of(new NextCommands(request().plan(), new KnownSecrets()).resume(name())),
                                reversals.stream())
                        .toList();
    }
}
