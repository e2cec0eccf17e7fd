package dev.rappel.engine.fleet;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known about one cluster of a fleet run.
 *
 * @param wave the wave that the cluster is in, from 1; 0 if it is in none
 * @param shard the shard that has last worked on it
 * @param runs the names of its runs, oldest first; each resumes the one before
 * @param supersededRuns the last run of each earlier series of runs, whose change the cluster has lost; oldest first
 * @param took the total duration of its runs
 * @param next the commands that apply to this cluster alone
 */
public record ClusterRecord(
        String name,
        State state,
        int wave,
        int shard,
        List<String> runs,
        List<String> supersededRuns,
        Duration took,
        Optional<Failure> failure,
        List<NextCommand> next,
        ClusterBaseline baseline) {
    public ClusterRecord {
        runs = List.copyOf(runs);
        supersededRuns = List.copyOf(supersededRuns);
        next = List.copyOf(next);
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
        /** Its change has been reverted or overwritten, or was made from other files than the fleet applies now. */
        OUTDATED,
        DONE;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static ClusterRecord waiting(String name) {
        return new ClusterRecord(
                name,
                State.WAITING,
                0,
                0,
                List.of(),
                List.of(),
                Duration.ZERO,
                Optional.empty(),
                List.of(),
                ClusterBaseline.NONE);
    }

    /** Whether a run may have changed the cluster. */
    public boolean isStarted() {
        return !runs.isEmpty();
    }

    /** Whether the cluster counts against the failure budget. */
    public boolean hasFailed() {
        return wave > 0 && (state == State.FAILED || state == State.UNHEALTHY || state == State.OUTDATED);
    }

    /** Whether the cluster is still to be run. */
    public boolean needsRun() {
        return state == State.PENDING || state == State.RUNNING || state == State.INTERRUPTED;
    }

    /** Whether a run of the cluster was cut short, unless it is still in progress. */
    public boolean isMidRun() {
        return state == State.RUNNING || state == State.INTERRUPTED;
    }

    /** Returns a copy in a state without a failure. */
    public ClusterRecord in(State other) {
        return new ClusterRecord(
                name, other, wave, shard, runs, supersededRuns, took, Optional.empty(), List.of(), baseline);
    }

    public ClusterRecord in(State other, Failure cause) {
        return new ClusterRecord(
                name, other, wave, shard, runs, supersededRuns, took, Optional.of(cause), next, baseline);
    }

    /** Returns a copy for a cluster that cannot be run. It leaves its wave unless it has been touched or has failed. */
    public ClusterRecord refused(Failure cause) {
        return isStarted() || hasFailed() || !supersededRuns.isEmpty()
                ? in(State.FAILED, cause)
                : in(State.SKIPPED, cause).inWave(0, shard);
    }

    /** Returns a copy for a cluster that has nothing to do. It leaves its wave, as it proves nothing about a change. */
    public ClusterRecord unchanged() {
        return in(State.UNCHANGED).inWave(0, shard);
    }

    /** Returns a copy for a cluster that needed no change and is unhealthy. It is a failed canary, whoever changed it. */
    public ClusterRecord failedCanary(Failure cause) {
        return in(State.UNHEALTHY, cause).inWave(1, shard);
    }

    /** Returns a copy whose next run is planned from scratch, instead of resuming the earlier ones. */
    ClusterRecord startingOver() {
        List<String> superseded = Stream.concat(
                        supersededRuns.stream(), runs.reversed().stream().limit(1))
                .toList();
        return new ClusterRecord(
                name,
                State.PENDING,
                wave,
                shard,
                List.of(),
                superseded,
                took,
                Optional.empty(),
                List.of(),
                ClusterBaseline.NONE);
    }

    public ClusterRecord inWave(int otherWave, int otherShard) {
        return new ClusterRecord(
                name, state, otherWave, otherShard, runs, supersededRuns, took, failure, next, baseline);
    }

    public ClusterRecord running(String run, Revision revision) {
        List<String> all = Stream.concat(runs.stream(), Stream.of(run)).toList();
        return new ClusterRecord(
                name,
                State.RUNNING,
                wave,
                shard,
                all,
                supersededRuns,
                took,
                Optional.empty(),
                List.of(),
                new ClusterBaseline(services(), baseline.clusterIds(), Optional.of(revision), Optional.empty()));
    }

    /** Returns a copy with the result of the latest run. */
    public ClusterRecord after(Event.RunEnded ended) {
        State result = ended.failure()
                .map(cause -> cause.kind() == Failure.Kind.INTERRUPTED ? State.INTERRUPTED : State.FAILED)
                .orElse(ended.isIncomplete() ? State.FAILED : State.CHANGED);
        return new ClusterRecord(
                        name,
                        result,
                        wave,
                        shard,
                        runs,
                        supersededRuns,
                        took.plus(ended.took()),
                        failureOf(ended),
                        next,
                        baseline)
                .withRollbackAmong(ended.next());
    }

    private static Optional<Failure> failureOf(Event.RunEnded ended) {
        if (ended.isIncomplete()) {
            return Optional.of(Failure.of(Failure.Kind.FAILED, "its run was done only in part")
                    .why(String.join("\n", ended.state().omitted())));
        }
        return ended.failure()
                .map(cause -> cause.kind() == Failure.Kind.INTERRUPTED && ended.needsAttention()
                        ? Failure.of(Failure.Kind.STUCK, "stopped on request, with a service down")
                                .why(cause.why())
                                .help(cause.help())
                        : cause);
    }

    /** Returns a copy with the rollback among a run's next commands. Resuming is left to the fleet's run. */
    public ClusterRecord withRollbackAmong(List<NextCommand> commands) {
        List<NextCommand> rollback = commands.stream()
                .filter(command -> command.purpose() == NextCommand.Purpose.ROLLBACK)
                .toList();
        return new ClusterRecord(name, state, wave, shard, runs, supersededRuns, took, failure, rollback, baseline);
    }

    /** Returns the services that have to keep working. */
    public List<RunningService> services() {
        return baseline.services();
    }

    public ClusterRecord expecting(List<RunningService> others) {
        return with(new ClusterBaseline(others, baseline.clusterIds(), baseline.revision(), baseline.footprint()));
    }

    public ClusterRecord withClusterIds(Set<String> ids) {
        return with(new ClusterBaseline(services(), ids, baseline.revision(), baseline.footprint()));
    }

    public ClusterRecord withFootprint(Footprint footprint) {
        return with(
                new ClusterBaseline(services(), baseline.clusterIds(), baseline.revision(), Optional.of(footprint)));
    }

    private ClusterRecord with(ClusterBaseline other) {
        return new ClusterRecord(name, state, wave, shard, runs, supersededRuns, took, failure, next, other);
    }
}
