package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.time.Duration;

/**
 * A lock that a cluster holds for one client at a time, and that expires unless it is renewed. It has no owner: the
 * engine keeps track of whether it may renew or revoke it. Calls may come from any thread, also while a member is down.
 */
public interface ClusterLease {
    /** Whether the cluster could grant the lease when it was last queried. */
    boolean isAvailable();

    /**
     * Creates the lease atomically.
     *
     * @return false if it exists
     * @throws Failure if the cluster cannot grant it now
     */
    boolean grant(Duration timeToLive) throws Failure, InterruptedException;

    /** Restarts the lease's time to live; returns false if it does not exist. */
    boolean renew() throws Failure, InterruptedException;

    void revoke() throws Failure, InterruptedException;

    /** Returns the time until the lease expires; zero if it does not exist. Read-only. */
    Duration remaining() throws Failure, InterruptedException;
}
