package dev.rappel.engine.fleet;

import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Changes the pending clusters of one shard in waves. All its state is in the log, so it continues wherever an earlier
 * process was stopped.
 *
 * <ul>
 *   <li>The fleet has one first wave. The first shard with pending clusters claims it, and the others wait for it.
 *   <li>A wave starts only after the shard's previous wave has run, soaked and been checked.
 *   <li>Right before each later wave, the clusters of the first must be seen to have the current revision and be healthy.
 *   <li>No cluster starts while {@link FleetState#stopReason} is present. One that has started is still continued, but
 *       only with the revision that it started with.
 *   <li>Clusters that have a cluster ID in common never run at the same time, even in different shards.
 *   <li>A cluster that is left untouched leaves its wave, so the first wave passes only on clusters that were changed.
 * </ul>
 */
public final class Rollout {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The work on single clusters. */
    public interface Clusters {
        /** Returns what the cluster must not share with another one that is being worked on. */
        Set<String> resources(String cluster);

        /** Runs the playbook, after calling {@code gate}, and returns the result. */
        ClusterRecord change(ClusterRecord cluster, Gate gate) throws Failure, InterruptedException;

        /** Observes a changed cluster, which is then done, unhealthy or outdated. */
        ClusterRecord check(ClusterRecord cluster) throws InterruptedException;

        /** Whether the cluster's latest run had the inputs that {@link #change} applies. */
        boolean hasCurrentRevision(ClusterRecord cluster) throws Failure;
    }

    /** The last check before a cluster is touched. */
    public interface Gate {
        /** Stores the record of a running cluster, or returns false if the fleet has stopped. */
        boolean enter(ClusterRecord running) throws Failure, InterruptedException;
    }

    /** Receives the progress, from several threads. */
    public interface Listener {
        void waveStarted(int wave, List<ClusterRecord> clusters);

        void updated(ClusterRecord cluster);

        void soaking(int wave, Duration time);

        void waitingForFirstWave(List<ClusterRecord> clusters, Duration timeout);
    }

    private final FleetLog log;
    private final Shard shard;
    private final Set<String> own;
    private final Clusters clusters;
    private final Listener listener;
    private final TimeSource time;
    private final Duration shardTimeout;

    /**
     * @param own the names of the shard's clusters
     * @param shardTimeout how long to wait for work in another shard
     */
    public Rollout(
            FleetLog log,
            Shard shard,
            Set<String> own,
            Clusters clusters,
            Listener listener,
            TimeSource time,
            Duration shardTimeout) {
        this.log = log;
        this.shard = shard;
        this.own = Set.copyOf(own);
        this.clusters = clusters;
        this.listener = listener;
        this.time = time;
        this.shardTimeout = shardTimeout;
    }

    /** Returns when the shard has nothing left to do, or the fleet has stopped. */
    public void run() throws Failure, InterruptedException {
        while (state().stopReason().isEmpty()) {
            FleetState state = state();
            OptionalInt unfinished = own(
                            state,
                            cluster -> cluster.wave() > 0 && (cluster.needsRun() || cluster.state() == State.CHANGED))
                    .stream()
                    .mapToInt(ClusterRecord::wave)
                    .min();
            boolean hasPending = !own(state, ClusterRecord::needsRun).isEmpty();
            if (unfinished.isPresent() && (unfinished.getAsInt() == 1 || !hasPending || hasFirstWavePassed(state))) {
                runWave(unfinished.getAsInt());
            } else if (!hasPending) {
                return;
            } else if (log.update(time.now(), this::nextWave).isEmpty()) {
                awaitFirstWave();
            }
        }
        change(own(state(), ClusterRecord::isMidRun), state().policy().parallel(), false);
    }

    private FleetState state() throws Failure {
        return log.state().orElseThrow();
    }

    private List<ClusterRecord> own(FleetState state, Predicate<ClusterRecord> filter) {
        return state.clusters().stream()
                .filter(cluster -> own.contains(cluster.name()) && filter.test(cluster))
                .toList();
    }

    private static boolean hasFirstWavePassed(FleetState state) {
        return !state.firstWave().isEmpty() && unfinishedFirstWave(state).isEmpty();
    }

    private static List<ClusterRecord> unfinishedFirstWave(FleetState state) {
        return state.firstWave().stream()
                .filter(cluster -> cluster.state() != State.DONE)
                .toList();
    }

    /** Chooses the clusters of the next wave; none while the first wave is running elsewhere. */
    private List<ClusterRecord> nextWave(FleetState state) {
        if (!unfinishedFirstWave(state).isEmpty()) {
            return List.of();
        }
        List<ClusterRecord> earlier = own(state, cluster -> cluster.wave() > 0 && !cluster.needsRun());
        List<ClusterRecord> pending = own(state, ClusterRecord::needsRun);
        int wave = state.firstWave().isEmpty()
                ? 1
                : earlier.stream().mapToInt(ClusterRecord::wave).max().orElse(1) + 1;
        return pending.stream()
                .limit(state.policy().waves().of(wave, earlier.size() + pending.size()))
                .map(cluster -> cluster.inWave(wave, shard.index()))
                .toList();
    }

    private void awaitFirstWave() throws Failure, InterruptedException {
        listener.waitingForFirstWave(unfinishedFirstWave(state()), shardTimeout);
        TimeSource.Stopwatch waited = time.stopwatch();
        while (!unfinishedFirstWave(state()).isEmpty() && state().stopReason().isEmpty()) {
            if (waited.elapsed().compareTo(shardTimeout) >= 0) {
                throw Failure.of(
                                Failure.Kind.LOCKED,
                                "the first wave has not passed after " + DurationText.print(shardTimeout))
                        .why("another shard runs it; this shard has touched nothing")
                        .help("follow it with: rappel status " + log.directory().getFileName()
                                + "; raise --first-wave-timeout if it is just slow");
            }
            time.pause(POLL_INTERVAL);
        }
    }

    private void runWave(int wave) throws Failure, InterruptedException {
        RolloutPolicy policy = state().policy();
        Predicate<ClusterRecord> due = cluster -> cluster.wave() == wave && cluster.needsRun();
        if (wave > 1 && !own(state(), due).isEmpty()) {
            confirmFirstWave();
        }
        if (!own(state(), due).isEmpty() && state().stopReason().isEmpty()) {
            listener.waveStarted(wave, own(state(), due));
            change(own(state(), due), policy.parallel(), true);
            // A cluster that found a host locked may share it with another one under an unknown name.
            change(own(state(), due), 1, false);
        }
        List<ClusterRecord> changed =
                own(state(), cluster -> cluster.wave() == wave && cluster.state() == State.CHANGED);
        if (changed.isEmpty() || state().stopReason().isPresent()) {
            return;
        }
        Duration soak = policy.soakOf(wave, changed);
        if (soak.isPositive() && isFollowed(wave)) {
            listener.soaking(wave, soak);
            time.pause(soak);
        }
        new ClusterScheduler(policy.parallel(), _ -> Set.of())
                .run(names(changed), name -> store(clusters.check(current(name))));
    }

    /** Observes the first wave again, whichever shard ran it. A cluster that no longer passes stops the fleet. */
    private void confirmFirstWave() throws Failure, InterruptedException {
        new ClusterScheduler(state().policy().parallel(), _ -> Set.of()).run(names(state().firstWave()), name -> {
            ClusterRecord canary = current(name);
            ClusterRecord now = clusters.hasCurrentRevision(canary)
                    ? clusters.check(canary)
                    : canary.in(
                            State.OUTDATED,
                            Failure.of(
                                            Failure.Kind.FAILED,
                                            "the playbooks, variables or files have changed since its run")
                                    .help("resuming the fleet applies them to the first wave first"));
            if (now.state() != State.DONE) {
                store(now);
            }
        });
    }

    /** Whether a later wave depends on this one. The first wave also precedes those of other shards. */
    private boolean isFollowed(int wave) throws Failure {
        return state().clusters().stream()
                .filter(cluster -> wave == 1 || own.contains(cluster.name()))
                .anyMatch(cluster -> cluster.needsRun() || cluster.state() == State.WAITING);
    }

    private void change(List<ClusterRecord> due, int parallel, boolean retriesLocked)
            throws Failure, InterruptedException {
        new ClusterScheduler(parallel, clusters::resources).run(names(due), name -> {
            ClusterRecord before = current(name).inWave(current(name).wave(), shard.index());
            boolean continuesAfterStop = before.isMidRun() && clusters.hasCurrentRevision(before);
            Predicate<FleetState> allowed =
                    state -> continuesAfterStop || state.stopReason().isEmpty();
            if (allowed.test(state())) {
                ClusterRecord after = clusters.change(before, running -> enter(running, allowed));
                Optional<Failure> locked = after.failure().filter(failure -> failure.kind() == Failure.Kind.LOCKED);
                // A run locks all its hosts before it changes one.
                boolean staysDue = retriesLocked || before.isMidRun();
                store(locked.map(cause -> staysDue ? before : before.refused(cause))
                        .orElse(after));
                if (locked.isPresent() && !retriesLocked && staysDue) {
                    // The lock may be that of the killed process, until the host notices.
                    throw locked.get();
                }
            }
        });
    }

    private boolean enter(ClusterRecord running, Predicate<FleetState> allowed) throws Failure, InterruptedException {
        TimeSource.Stopwatch waited = time.stopwatch();
        while (allowed.test(state())) {
            List<ClusterRecord> stored = log.update(
                    time.now(),
                    state -> allowed.test(state) && runningParts(state, running).isEmpty()
                            ? List.of(running)
                            : List.of());
            if (!stored.isEmpty()) {
                listener.updated(running);
                return true;
            } else if (waited.elapsed().compareTo(shardTimeout) >= 0) {
                throw Failure.of(Failure.Kind.LOCKED, "another shard is still changing a part of the same cluster")
                        .why(String.join(", ", runningParts(state(), running)) + " has not finished after "
                                + DurationText.print(shardTimeout));
            }
            time.pause(POLL_INTERVAL);
        }
        return false;
    }

    /** Returns the running clusters of other shards that have a cluster ID in common with this one. */
    private List<String> runningParts(FleetState state, ClusterRecord cluster) {
        return names(state.clusters().stream()
                .filter(other -> other.state() == State.RUNNING && !own.contains(other.name()))
                .filter(other -> !Collections.disjoint(
                        other.baseline().clusterIds(), cluster.baseline().clusterIds()))
                .toList());
    }

    private void store(ClusterRecord cluster) throws Failure {
        log.update(time.now(), _ -> List.of(cluster)).forEach(listener::updated);
    }

    private ClusterRecord current(String name) throws Failure {
        return state().cluster(name).orElseThrow();
    }

    private static List<String> names(List<ClusterRecord> records) {
        return records.stream().map(ClusterRecord::name).toList();
    }
}
