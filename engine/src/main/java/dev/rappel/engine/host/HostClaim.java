package dev.rappel.engine.host;

import dev.rappel.engine.module.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A record on a host that a run has reserved a cluster, or is trying to. Unlike the host lock it outlives a killed run,
 * and expires by itself. Each run writes its own claim before it reads the others', so of two concurrent runs at least
 * one sees the other.
 */
public interface HostClaim {
    /** How long a reservation lasts after its last renewal. */
    Duration EXPIRY = Duration.ofSeconds(30);

    /** How often a run renews its reservation. */
    Duration RENEWAL = Duration.ofSeconds(2);

    /**
     * How long after the last renewal a run may rely on its reservation. The margin to {@link #EXPIRY} is the time for
     * {@link #fence} to kill a script.
     */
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
    }

    /**
     * The run behind a claim.
     *
     * @param token unique to the run; letters, digits and hyphens
     * @param name identifies the run to the operators of other runs, in one line
     */
    record Owner(String token, String name) {}

    /** What the run does on the claimed host. */
    enum Role {
        /** Nothing: it interrupts another host's member, or has no reservation yet. */
        PEER,
        /** It has reserved the cluster, and interrupts this host's member. */
        MEMBER,
        /** Like {@link #MEMBER}, and it holds the cluster's lease. */
        MEMBER_WITH_LEASE
    }

    /**
     * An unexpired claim of another run.
     *
     * @param age the time since its last renewal
     * @param abandoned whether its run can provably no longer interrupt the member on this host
     */
    record Rival(Owner owner, Role role, Duration age, boolean abandoned) {}

    /** The other runs' claims for the cluster right after this one was written. */
    List<Rival> rivals();

    void setRole(Role role) throws InterruptedException;

    /** Removes a dead run's claims for the cluster from this host, as far as the login user may. */
    void evict(Owner owner) throws InterruptedException;

    /** Whether the claim has been renewed without a gap. It is lost with the connection. */
    boolean isHeld();

    /** Returns a script that the host kills once this claim is older than {@link #VALIDITY}. */
    Script fence(Script script);

    void release() throws InterruptedException;
}
