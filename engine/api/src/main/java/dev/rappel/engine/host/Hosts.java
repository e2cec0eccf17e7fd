package dev.rappel.engine.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Provides access to the hosts of a run. Thread-safe. */
public interface Hosts {
    /** Prints a host's uptime in seconds, the clock by which a guard's verdict expires. */
    String UPTIME_SCRIPT = "read -r up rest < /proc/uptime && echo \"${up%%.*}\"";

    /**
     * Returns access to a host as the given user, connecting if necessary and reconnecting once
     * after a lost connection. Any script that was running when the connection was lost is killed,
     * with its children, before this returns.
     *
     * @param host the host's name in the inventory
     * @throws Failure of kind UNREACHABLE if the host is unreachable or denies the login or sudo;
     *     of kind FAILED if a leftover script cannot be killed
     */
    HostAccess to(String host, RunAs runAs) throws Failure, InterruptedException;

    /**
     * Like {@link #to(String, RunAs)}, for a host that may be down.
     *
     * @param connectTimeout the timeout if a connection is needed
     */
    default HostAccess to(String host, RunAs runAs, Duration connectTimeout) throws Failure, InterruptedException {
        return to(host, runAs);
    }

    /** Like {@link #to(String, RunAs, Duration)}, but waits only briefly for a host that has been silent. */
    default HostAccess toPeer(String host, RunAs runAs, Duration connectTimeout) throws Failure, InterruptedException {
        Parallel.Piece<HostAccess> connect = () -> to(host, runAs, connectTimeout);
        Optional<Failure> silence = observations().silences().checkBriefly(host, connect);
        if (silence.isPresent()) {
            throw silence.get();
        }
        return connect.run();
    }

    /**
     * Locks the host for this run until this object is closed or the process exits for any reason.
     *
     * @param holder a one-line description of this run, shown to others that find the host locked
     * @throws Failure of kind LOCKED if another run holds the lock; names the holder and start time
     */
    void lock(String host, String holder) throws Failure, InterruptedException;

    /** Describes the run that has locked the host; empty if there is none or that cannot be determined. Read-only. */
    default Optional<String> lockHolder(String host) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns the inventory name under which this run first locked the host's machine, for
     * inventories with several names for one machine. Available once the host is locked, and stable
     * across reconnects.
     *
     * @return the host's own name if it is the first or only one
     */
    default String machine(String host) {
        return host;
    }

    /**
     * Returns a value that is equal for all inventory names of one machine. Unlike {@link #machine}, it needs no lock,
     * but may query the host.
     */
    default String machineId(String host) throws Failure, InterruptedException {
        return machine(host);
    }

    /** Returns the content of {@code /etc/machine-id}; empty if there is none, and for a control machine that only helps other hosts. */
    default Optional<String> installationId(String host) throws Failure, InterruptedException {
        return Optional.empty();
    }

    /** Counts the connections to a host that were lost and replaced. The host may have booted at each. Makes no round trip. */
    default int lostConnections(String host) throws Failure {
        return 0;
    }

    /** Returns what restricts a task of this user. Makes no round trip for root, whom nothing restricts. */
    default Set<ProcessRestriction> processRestrictions(String host, RunAs runAs) throws Failure, InterruptedException {
        return Set.of();
    }

    /** Whether {@link #clear} has anything to kill. Makes no round trip. */
    default boolean hasOrphans(String host) throws Failure {
        return false;
    }

    /**
     * Kills processes left behind by dead runs on a host that this run has locked: unfinished
     * scripts and their children. Processes that finished scripts left running on purpose are kept.
     * Makes no round trip if there is nothing to kill.
     *
     * @return one line per killed script
     * @throws Failure of kind LOCKED if one cannot be killed; explains how to kill it manually
     */
    default List<String> clear(String host) throws Failure, InterruptedException {
        return List.of();
    }

    /**
     * Writes a claim for a cluster on the host, which need not be locked, and renews it until it is released.
     *
     * @throws Failure if the host cannot hold a claim
     */
    default HostClaim claim(String host, HostClaim.Cluster cluster, HostClaim.Owner owner)
            throws Failure, InterruptedException {
        throw Failure.of(Failure.Kind.FAILED, host + " cannot hold a reservation");
    }

    /** Returns the claims on a host, and the work that their runs may have left in progress. Read-only. */
    default HostClaim.Listing claims(String host, RunAs runAs) throws Failure, InterruptedException {
        return new HostClaim.Listing(host, false, List.of(), List.of());
    }

    /** Removes a claim, if the user may. */
    default void removeClaim(String host, RunAs runAs, String file) throws Failure, InterruptedException {}

    /**
     * Tests that the host accepts a new login, independently of any open connection.
     *
     * @throws Failure of kind UNREACHABLE if it does not
     */
    default void logIn(String host) throws Failure, InterruptedException {}

    /** Returns the answers that the users of these hosts share. By default, they share none. */
    default Observations observations() {
        return new Observations();
    }
}
