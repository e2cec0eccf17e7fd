package dev.rappel.engine.fleet;

import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.run.TimeSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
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
 *   <li>No cluster starts while {@link FleetState#stopReason} is present. One that has started is always continued.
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

        /** Checks the health of a changed cluster, which is then done or unhealthy. */
        ClusterRecord check(ClusterRecord cluster) throws InterruptedException;
    }

    /** The last check before a cluster is touched. */
    public interface Gate {
        /** Stores the record of a running cluster, or returns false if the fleet has stopped. */
        boolean enter(ClusterRecord running) throws Failure;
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

    /** @param own the names of the shard's clusters */
    public Rollout(FleetLog log, Shard shard, Set<String> own, Clusters clusters, Listener listener, TimeSource time) {
        this.log = log;
        this.shard = shard;
        this.own = Set.copyOf(own);
        this.clusters = clusters;
        this.listener = listener;
        this.time = time;
    }

    /**
     * Returns when the shard has nothing left to do, or the fleet has stopped.
     *
     * @param firstWaveTimeout how long to wait for the first wave of another shard
     */
    public void run(Duration firstWaveTimeout) throws Failure, InterruptedException {
        while (true) {
            OptionalInt unfinished = own(
                            state(),
                            cluster -> cluster.wave() > 0 && (cluster.needsRun() || cluster.state() == State.CHANGED))
                    .stream()
                    .mapToInt(ClusterRecord::wave)
                    .min();
            if (unfinished.isPresent()) {
                runWave(unfinished.getAsInt());
            }
            if (state().stopReason().isPresent()) {
                change(own(state(), Rollout::wasInterrupted), state().policy().parallel(), false);
                return;
            } else if (unfinished.isEmpty()) {
                if (own(state(), ClusterRecord::needsRun).isEmpty()) {
                    return;
                } else if (log.update(time.now(), this::nextWave).isEmpty()) {
                    awaitFirstWave(firstWaveTimeout);
                }
            }
        }
    }

    private FleetState state() throws Failure {
        return log.state().orElseThrow();
    }

    private List<ClusterRecord> own(FleetState state, Predicate<ClusterRecord> filter) {
        return state.clusters().stream()
                .filter(cluster -> own.contains(cluster.name()) && filter.test(cluster))
                .toList();
    }

    private static boolean wasInterrupted(ClusterRecord cluster) {
        return cluster.state() == State.RUNNING || cluster.state() == State.INTERRUPTED;
    }

    private static List<ClusterRecord> unfinishedFirstWave(FleetState state) {
        return state.clusters().stream()
                .filter(cluster -> cluster.wave() == 1 && cluster.state() != State.DONE)
                .toList();
    }

    /** Chooses the clusters of the next wave; none while the first wave is running elsewhere. */
    private List<ClusterRecord> nextWave(FleetState state) {
        if (!unfinishedFirstWave(state).isEmpty()) {
            return List.of();
        }
        List<ClusterRecord> earlier = own(state, cluster -> cluster.wave() > 0);
        List<ClusterRecord> pending = own(state, ClusterRecord::needsRun);
        int wave = state.clusters().stream().noneMatch(cluster -> cluster.wave() == 1)
                ? 1
                : earlier.stream().mapToInt(ClusterRecord::wave).max().orElse(1) + 1;
        return pending.stream()
                .limit(state.policy().waves().of(wave, earlier.size() + pending.size()))
                .map(cluster -> cluster.inWave(wave, shard.index()))
                .toList();
    }

    private void awaitFirstWave(Duration timeout) throws Failure, InterruptedException {
        listener.waitingForFirstWave(unfinishedFirstWave(state()), timeout);
        TimeSource.Stopwatch waited = time.stopwatch();
        while (!unfinishedFirstWave(state()).isEmpty() && state().stopReason().isEmpty()) {
            if (waited.elapsed().compareTo(timeout) >= 0) {
                throw Failure.of(
                                Failure.Kind.LOCKED,
                                "the first wave has not passed after " + DurationText.print(timeout))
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
        if (policy.soak().isPositive() && isFollowed(wave)) {
            listener.soaking(wave, policy.soak());
            time.pause(policy.soak());
        }
        new ClusterScheduler(policy.parallel(), _ -> Set.of())
                .run(names(changed), name -> store(clusters.check(current(name))));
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
            Predicate<FleetState> allowed =
                    state -> wasInterrupted(before) || state.stopReason().isEmpty();
            if (allowed.test(state())) {
                ClusterRecord after = clusters.change(before, running -> enter(running, allowed));
                Optional<Failure> locked = after.failure().filter(failure -> failure.kind() == Failure.Kind.LOCKED);
                // A run locks all its hosts before it changes one.
                boolean staysDue = retriesLocked || wasInterrupted(before);
                store(locked.map(cause -> staysDue ? before : before.refused(cause))
                        .orElse(after));
                if (locked.isPresent() && !retriesLocked && staysDue) {
                    // The lock may be that of the killed process, until the host notices.
                    throw locked.get();
                }
            }
        });
    }

    private boolean enter(ClusterRecord running, Predicate<FleetState> allowed) throws Failure {
        List<ClusterRecord> stored =
                log.update(time.now(), state -> allowed.test(state) ? List.of(running) : List.of());
        stored.forEach(listener::updated);
        return !stored.isEmpty();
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
