package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShutdownState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A record on a host that a run has reserved a cluster, or is trying to. Unlike the host lock it outlives a killed run.
 * Each run writes its own claim before it looks for the others', so of two concurrent runs at least one sees the other.
 */
public interface HostClaim {
    /** How long after its last renewal a claim alone keeps other runs waiting. Also the lifetime of a lease. */
    Duration EXPIRY = Duration.ofSeconds(30);

    /** How often a run renews its reservation. */
    Duration RENEWAL = Duration.ofSeconds(2);

    /** The longest gap between two renewals after which a run may still begin an interruption. */
    Duration VALIDITY = Duration.ofSeconds(20);

    /**
     * Identifies a cluster.
     *
     * @param id empty if it is unknown, so that it may be any cluster of the service
     */
    record Cluster(String service, Optional<String> id) {
        public boolean mayBe(Cluster other) {
            return service.equals(other.service) && (id.isEmpty() || other.id.isEmpty() || id.equals(other.id));
        }

        public String describe() {
            return id.map(known -> service + " cluster " + known).orElse("the " + service + " cluster");
        }
    }

    /**
     * The run behind a claim.
     *
     * @param token unique to the run; letters, digits, hyphens and underscores
     * @param name identifies the run to the operators of other runs, in one line
     */
    record Owner(String token, String name) {
        /** @param origin the name of the first of the runs that this one continues, or else its own */
        public static Owner create(String origin, String name) {
            return new Owner(prefix(origin) + UUID.randomUUID(), name);
        }

        /** Whether this is the run of that name, or one that continues it. */
        public boolean belongsTo(String origin) {
            return token.startsWith(prefix(origin));
        }

        private static String prefix(String origin) {
            return UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8)) + "_";
        }
    }

    /**
     * A member that a run interrupts.
     *
     * @param machine identifies its host across reboots and inventories
     * @param host the name of that host in the run's inventory
     */
    record Member(String machine, String host, String unit) {}

    /**
     * What a run that has reserved a cluster tells the others.
     *
     * @param repair whether the members were down, so that the run has not waited for the reservation to be free
     */
    record Intent(List<Member> members, boolean hasLease, boolean repair) {
        /** The intent of a run that is only trying to reserve the cluster. */
        public static final Intent NONE = new Intent(List.of(), false);

        public Intent(List<Member> members, boolean hasLease) {
            this(members, hasLease, false);
        }
    }

    /**
     * A claim as other runs see it.
     *
     * @param age the time since its last renewal
     * @param removal the command with which an operator removes it
     */
    record Rival(Cluster cluster, Owner owner, Intent intent, Duration age, State state, String file, String removal) {
        public boolean running() {
            return state == State.RUNNING;
        }
    }

    enum State {
        /** The host has not seen the run's connection end. The run may still be paused or cut off. */
        CONNECTED,
        DISCONNECTED,
        /** A script that the claim has {@linkplain #fence fenced} is running, whatever has become of the connection. */
        RUNNING
    }

    /** Unfinished work of a host's systemd. */
    record Job(String unit, Type type) {
        /** A shutdown that is {@linkplain ShutdownState#isInProgress in progress}. */
        public static final Job SHUTDOWN = new Job("shutdown.target", Type.REBOOT);

        public enum Type {
            START,
            /** A stop or a restart. */
            STOP,
            /** A shutdown that is scheduled or has begun, or a boot. */
            REBOOT,
            /** systemd does not answer. */
            UNKNOWN
        }
    }

    /**
     * What a host shows about the runs that have claimed it.
     *
     * @param locked whether the reading run holds the host's lock
     */
    record Listing(String machine, boolean locked, List<Rival> claims, List<Job> jobs) {}

    String file();

    /** The host, as a {@link Member} and a {@link Listing} identify it. */
    String machine();

    /** Whether another run had a claim for the cluster on this host right after this one was written. */
    boolean isContested();

    /** Whether logind deletes the claim when the last session of its user ends, as after a kill of the run. */
    default boolean endsWithSession() {
        return false;
    }

    /** Records the run's intent, and waits until the host has confirmed it. Otherwise the claim is no longer held. */
    void publish(Intent intent) throws InterruptedException;

    /** Whether the claim has been renewed without a gap. After one it is still renewed, but proves nothing to its run. */
    boolean isHeld();

    /**
     * Returns a script that other runs can see while it runs, that survives the loss of its connection, and that the host
     * kills at its deadline.
     *
     * @param onLapse shell code that exits instead of starting the script if this claim is no longer held
     */
    Script fence(Script script, Optional<String> onLapse);

    /** Removes the claim; returns false if its connection was lost, so that it may still be there. */
    boolean release() throws InterruptedException;

    /** Stops renewing the claim, and leaves it on the host. */
    void abandon();
}
