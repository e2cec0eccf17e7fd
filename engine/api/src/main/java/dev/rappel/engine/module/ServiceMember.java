package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * One member of a clustered service, as found by its guard before an interruption. The methods
 * query the live state, and take the member's host on each call because it may have rebooted.
 */
public interface ServiceMember {
    /** The identity of the member's cluster; empty if the guard cannot query it. */
    Optional<String> clusterId();

    /** Whether the guard could read the member's state when it found it. */
    default boolean isQueryable() {
        return clusterId().isPresent();
    }

    /** The version that the member was running when it was found, for display. */
    default Optional<String> version() {
        return Optional.empty();
    }

    /** The unit that runs the member, which distinguishes it from other members on its host. */
    String unit();

    /**
     * Describes the member's cluster, so that a run can reserve it before {@link #canSpare}. Read-only.
     *
     * @return empty if the members are unknown; the plan then warns that other runs are not excluded
     */
    default Optional<ServiceCluster> cluster(HostAccess host) throws Failure, InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns a script that removes what killed runs may have left on a member's host. A run that has reserved the cluster
     * executes it once on each of them, and ignores its failure.
     */
    default Optional<Script> leftoverRemoval() {
        return Optional.empty();
    }

    /**
     * Whether a quorum of the member's cluster confirms that all of its members run on these hosts. That ends a dead
     * run's reservation for any other host. A service whose member list omits members that are merely down must return
     * false. Read-only.
     */
    default boolean isClusterConfinedTo(List<HostAccess> hosts) throws Failure, InterruptedException {
        return false;
    }

    /** Whether the member is currently the leader of its cluster. Returns false if that cannot be determined. */
    boolean isLeader(HostAccess host) throws InterruptedException;

    /** How the member passes on its role if it is the leader. */
    default Handover handover() {
        return Handover.TRANSFER;
    }

    /**
     * Whether a handover makes the members rewrite their configuration files, which would revert an edit that waits for
     * its restart. The leader's host then waits before its first change until the other members are done, and hands over.
     * Requires {@link ServiceGuard#mayRewriteConfig}.
     */
    default boolean handoverRewritesConfig() {
        return false;
    }

    /** Whether starting this target starts the member. */
    boolean isStartedBy(Disruption.Target target);

    /**
     * Checks whether the cluster can tolerate losing the member now. This operation is read-only. If something must
     * happen first, such as a leadership transfer, the denial names that act as its remedy.
     */
    GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException;

    /** Performs the remedy that {@link #canSpare} named. */
    void prepare(HostAccess host, Act remedy) throws Failure, InterruptedException;

    /**
     * Called repeatedly while the interrupting act itself waits for the host's services to start.
     *
     * @throws Failure of kind FAILED once it is certain that the member will not come up
     */
    default void checkStartup(HostAccess host) throws Failure, InterruptedException {}

    /**
     * Waits until the member is serving again, provided that it is running or starting.
     *
     * @return false if the member is stopped and nothing is about to start it
     * @throws Failure of kind FAILED if the member is running but does not recover in time, or its identity has
     *     changed
     */
    boolean awaitBack(HostAccess host) throws Failure, InterruptedException;

    /** Whether the member answers, but is known to refuse every write. */
    default boolean refusesWrites(HostAccess host) throws Failure, InterruptedException {
        return false;
    }

    /** Whether the member is known to be healthy. Used outside of any interruption, to check that a change has held. */
    default boolean isHealthy(HostAccess host) throws Failure, InterruptedException {
        return awaitBack(host);
    }

    /** Why a guard is being consulted. */
    enum Purpose {
        /** A plan is being built, so the guard must answer without waiting. */
        PLAN,
        /** An act is about to run. The guard may wait for other members to recover. */
        ACT,
        /** A rollback is about to interrupt the member again. */
        ROLLBACK
    }

    /**
     * Context from the engine that a guard cannot get by querying the cluster.
     *
     * @param serial whether the play works on one host at a time
     * @param stopped the other members of the cluster that the same act takes down and, during planning, those that
     *     earlier acts will have stopped
     * @param started during planning, the targets that earlier acts will have started on other hosts
     */
    record Situation(Purpose purpose, boolean serial, List<ServiceMember> stopped, List<Disruption.Target> started) {
        public Situation {
            stopped = List.copyOf(stopped);
            started = List.copyOf(started);
        }
    }
}
