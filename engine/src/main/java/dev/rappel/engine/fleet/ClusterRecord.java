package dev.rappel.engine.fleet;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about one cluster of a fleet run.
 *
 * @param wave the wave that the cluster is in, from 1; 0 if it is in none
 * @param shard the shard that has last worked on it
 * @param runs the names of its runs, oldest first; each resumes the one before
 * @param took the total duration of those runs
 * @param next the commands that apply to this cluster alone
 * @param services the services that have to keep working
 */
public record ClusterRecord(
        String name,
        State state,
        int wave,
        int shard,
        List<String> runs,
        Duration took,
        Optional<Failure> failure,
        List<NextCommand> next,
        List<RunningService> services) {
    public ClusterRecord {
        runs = List.copyOf(runs);
        next = List.copyOf(next);
        services = List.copyOf(services);
    }

    /** The progress of a cluster. The names are stored in the log and printed with {@code --json}. */
    public enum State {
        /** Not planned yet, because its shard has not started. */
        WAITING,
        /** Has approved changes. */
        PENDING,
        UNCHANGED,
        /** Left untouched, because it is blocked, unreachable, locked or no longer matches its plan. */
        SKIPPED,
        RUNNING,
        INTERRUPTED,
        FAILED,
        /** Its run has completed, but its health has not been checked since. */
        CHANGED,
        UNHEALTHY,
        DONE;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static ClusterRecord waiting(String name) {
        return new ClusterRecord(
                name, State.WAITING, 0, 0, List.of(), Duration.ZERO, Optional.empty(), List.of(), List.of());
    }

    /** Whether a run may have changed the cluster. */
    public boolean isStarted() {
        return !runs.isEmpty();
    }

    /** Whether the cluster counts against the failure budget. */
    public boolean hasFailed() {
        return wave > 0 && (state == State.FAILED || state == State.UNHEALTHY);
    }

    /** Whether the cluster is still to be run. */
    public boolean needsRun() {
        return state == State.PENDING || state == State.RUNNING || state == State.INTERRUPTED;
    }

    /** Returns a copy in a state without a failure. */
    public ClusterRecord in(State other) {
        return new ClusterRecord(name, other, wave, shard, runs, took, Optional.empty(), List.of(), services);
    }

    public ClusterRecord in(State other, Failure cause) {
        return new ClusterRecord(name, other, wave, shard, runs, took, Optional.of(cause), next, services);
    }

    /** Returns a copy for a cluster that cannot be run. It leaves its wave unless an earlier run has touched it. */
    public ClusterRecord refused(Failure cause) {
        return isStarted() ? in(State.FAILED, cause) : in(State.SKIPPED, cause).inWave(0, shard);
    }

    /** Returns a copy for a cluster that has nothing to do. It leaves its wave, as it proves nothing about a change. */
    public ClusterRecord unchanged() {
        return in(State.UNCHANGED).inWave(0, shard);
    }

    public ClusterRecord inWave(int otherWave, int otherShard) {
        return new ClusterRecord(name, state, otherWave, otherShard, runs, took, failure, next, services);
    }

    public ClusterRecord running(String run) {
        List<String> all = Stream.concat(runs.stream(), Stream.of(run)).toList();
        return new ClusterRecord(name, State.RUNNING, wave, shard, all, took, Optional.empty(), List.of(), services);
    }

    /** Returns a copy with the result of the latest run. */
    public ClusterRecord after(Event.RunEnded ended) {
        State result = ended.failure()
                .map(cause -> cause.kind() == Failure.Kind.INTERRUPTED ? State.INTERRUPTED : State.FAILED)
                .orElse(State.CHANGED);
        return new ClusterRecord(
                        name, result, wave, shard, runs, took.plus(ended.took()), ended.failure(), next, services)
                .withRollbackAmong(ended.next());
    }

    /** Returns a copy with the rollback among a run's next commands. Resuming is left to the fleet's run. */
    public ClusterRecord withRollbackAmong(List<NextCommand> commands) {
        List<NextCommand> rollback = commands.stream()
                .filter(command -> command.purpose() == NextCommand.Purpose.ROLLBACK)
                .toList();
        return new ClusterRecord(name, state, wave, shard, runs, took, failure, rollback, services);
    }

    public ClusterRecord expecting(List<RunningService> others) {
        return new ClusterRecord(name, state, wave, shard, runs, took, failure, next, others);
    }
}
