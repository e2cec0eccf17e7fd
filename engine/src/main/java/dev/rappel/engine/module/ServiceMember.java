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

    /** Whether it is currently its cluster's leader; false if unknown. */
    boolean isLeader(HostAccess host) throws InterruptedException;

    /** Whether starting this target starts the member. */
    boolean isStartedBy(Disruption.Target target);

    /**
     * Checks whether the cluster can spare the member now, without changing anything. If something
     * must happen first, such as a leadership transfer, the denial names that act as its remedy.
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
     * Waits until the member serves again, if it is running or starting.
     *
     * @return false if it is stopped and nothing is about to start it
     * @throws Failure of kind FAILED if it runs but is not back in time, or is not the same member
     */
    boolean awaitBack(HostAccess host) throws Failure, InterruptedException;

    /** Why a guard is being consulted. */
    enum Purpose {
        /** For a plan: answer without waiting. */
        PLAN,
        /** Right before an act: waiting for other members to recover is allowed. */
        ACT,
        /** Right before a rollback interrupts the member again. */
        ROLLBACK
    }

    /**
     * What the engine knows that the live state does not show.
     *
     * @param serial whether the play works on one host at a time
     * @param stopped in a plan, the other members of the cluster that will be down by then
     * @param started in a plan, what earlier acts will have started on other hosts
     */
    record Situation(Purpose purpose, boolean serial, List<ServiceMember> stopped, List<Disruption.Target> started) {
        public Situation {
            stopped = List.copyOf(stopped);
            started = List.copyOf(started);
        }

        /** The situation during a run, where the live state shows everything. */
        public static Situation live(Purpose purpose, boolean serial) {
            return new Situation(purpose, serial, List.of(), List.of());
        }
    }
}
