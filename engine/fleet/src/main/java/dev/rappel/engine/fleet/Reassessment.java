package dev.rappel.engine.fleet;

import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Decides, when an operator resumes a fleet, what is left of each cluster's earlier result. None counts unobserved.
 *
 * <ul>
 *   <li>A cluster that has lost its change starts over, in its wave.
 *   <li>So does one for which edited files have new work, because a resumed run would skip the handlers that have run.
 *   <li>Any other with an earlier revision continues its run with the current one, which repeats no command.
 *   <li>One that was unhealthy soaks and is checked again. A crash counts until the operator accepts it.
 *   <li>One that was skipped, has failed or needed no change is planned again.
 * </ul>
 */
public record Reassessment(Observer observer) {
    /** Observes single clusters. */
    public interface Observer {
        /** See {@link Rollout.Clusters#check}. */
        ClusterRecord check(ClusterRecord cluster) throws InterruptedException;

        /** Returns the cluster without the crashes so far, if it has any and the operator has accepted them. */
        Optional<ClusterRecord> withAcceptedCrashes(ClusterRecord cluster) throws InterruptedException;

        /** Whether the cluster's latest run had the inputs that are there now. */
        boolean hasCurrentRevision(ClusterRecord cluster) throws Failure;

        /** Whether the cluster's run has completed, but the inputs that are there now have further work for it. */
        boolean hasNewWork(ClusterRecord cluster) throws Failure, InterruptedException;

        /** Whether another run may have reverted a change that {@link #check} cannot observe, such as a command's. */
        boolean mayHaveBeenOverwritten(ClusterRecord cluster) throws Failure;
    }

    /** A cluster's record, and whether it has to be planned. */
    public record Result(ClusterRecord cluster, boolean needsPlan) {}

    /**
     * Assesses the clusters for a repeated command, which plans those that have neither finished nor failed. If there
     * are none, it observes those that are done, because it would otherwise report a result that it has not seen.
     */
    public List<Result> forRepeat(List<ClusterRecord> clusters, int parallel) throws Failure, InterruptedException {
        List<Result> open = clusters.stream()
                .filter(cluster -> cluster.state() == State.WAITING || cluster.needsRun())
                .map(cluster -> new Result(cluster, true))
                .toList();
        List<ClusterRecord> done = clusters.stream()
                .filter(cluster -> cluster.state() == State.DONE)
                .toList();
        return open.isEmpty()
                ? new Parallel(parallel).map(done, cluster -> new Result(observer.check(cluster), false))
                : open;
    }

    public List<Result> forResume(List<ClusterRecord> clusters, int parallel) throws Failure, InterruptedException {
        return new Parallel(parallel).map(clusters, this::of);
    }

    private Result of(ClusterRecord cluster) throws Failure, InterruptedException {
        boolean unfinished = cluster.needsRun() || cluster.state() == State.FAILED;
        if (!cluster.isStarted()
                || (unfinished && cluster.baseline().footprint().isEmpty())) {
            return new Result(cluster, true);
        } else if (cluster.state() == State.UNCHANGED) {
            return new Result(cluster.startingOver(), true);
        }
        ClusterRecord now = observer.check(cluster);
        boolean current = observer.hasCurrentRevision(cluster);
        if (now.state() == State.OUTDATED
                || (!current && observer.hasNewWork(cluster))
                || (cluster.wave() == 1 && !unfinished && observer.mayHaveBeenOverwritten(cluster))) {
            return new Result(cluster.startingOver(), true);
        } else if (unfinished || !current) {
            return new Result(cluster, true);
        }
        Optional<ClusterRecord> accepted =
                now.state() == State.UNHEALTHY ? observer.withAcceptedCrashes(cluster) : Optional.empty();
        if (accepted.isPresent()) {
            return new Result(accepted.get().in(State.CHANGED), false);
        }
        return new Result(cluster.state() == State.DONE ? now : cluster.in(State.CHANGED), false);
    }
}
