package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.text.Failure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run's reservation of a cluster, which keeps all other runs from interrupting its members.
 *
 * <ol>
 *   <li>The run claims the host of the member that it will interrupt.
 *   <li>If no other run has claimed that host and the cluster grants its lease, the cluster is reserved.
 *   <li>Otherwise the run also claims every other member's host that it can reach. The cluster is reserved if none has
 *       another run's claim and the lease does not exist. A majority of the hosts excludes all other runs that do this.
 * </ol>
 *
 * <p>A run that holds the lease thus stops at a claim, and a run that holds claims stops at the lease. A killed run's
 * reservation expires, or is taken over at once by a run that has locked the interrupted member's host.
 */
final class Reservation {
    /** Finds the hosts of the cluster's members. */
    @FunctionalInterface
    interface HostSearch {
        List<MemberHosts.Found> find() throws InterruptedException;
    }

    /** The result of an attempt to reserve the cluster. */
    sealed interface Outcome {}

    /** No other run was found; {@link #isIntact} tells whether none can follow. */
    record Reserved() implements Outcome {}

    /** @param holder the name of the other run; empty if it is on none of the claimed hosts */
    record Taken(Optional<String> holder) implements Outcome {}

    private final Hosts hosts;
    private final Parallel parallel;
    private final HostClaim.Cluster id;
    private final HostClaim.Owner owner;
    private final ServiceCluster cluster;
    private final Optional<HeldLease> lease;
    private final Map<String, HostClaim> claims = new ConcurrentHashMap<>();

    /** The hosts whose members the run is interrupting. */
    private final Set<String> memberHosts = ConcurrentHashMap.newKeySet();

    private List<MemberHosts.Found> found = List.of();

    Reservation(RunControl control, Hosts hosts, HostClaim.Cluster id, HostClaim.Owner owner, ServiceCluster cluster) {
        this.hosts = hosts;
        // Not the run's limiter: a caller may hold its last permit, as the rollback of a batch does.
        this.parallel = new Parallel(control.settings().forks());
        this.id = id;
        this.owner = owner;
        this.cluster = cluster;
        this.lease = cluster.lease().map(own -> new HeldLease(own, control.time()));
    }

    /** Makes one attempt. The caller must release the reservation whatever the outcome. */
    Outcome acquire(String memberHost, HostSearch search) throws InterruptedException {
        claim(memberHost);
        boolean uncontested = rivals().findAny().isEmpty();
        Optional<HeldLease.Grant> grant = uncontested ? requestLease() : Optional.empty();
        if (!grant.equals(Optional.of(HeldLease.Grant.GRANTED))) {
            found = search.find();
            var _ = parallel.each(found, other -> {
                claim(other.host());
                return other;
            });
            Optional<Taken> taken = contend(grant);
            if (taken.isPresent()) {
                return taken.get();
            }
        }
        interrupting(memberHost);
        lease.ifPresent(own -> own.keep(this::publishRoles));
        return new Reserved();
    }

    /** Gives way to a live run, and takes over from a dead one. */
    private Optional<Taken> contend(Optional<HeldLease.Grant> requested) throws InterruptedException {
        List<HostClaim.Rival> abandoned =
                rivals().filter(HostClaim.Rival::abandoned).toList();
        Set<HostClaim.Owner> dead =
                abandoned.stream().map(HostClaim.Rival::owner).collect(Collectors.toSet());
        Optional<HostClaim.Rival> live = rivals().filter(rival -> !dead.contains(rival.owner()))
                .max(Comparator.comparing(HostClaim.Rival::role));
        if (live.isPresent()) {
            return Optional.of(new Taken(Optional.of(live.get().owner().name())));
        }
        // The claims go first, so that no later run adopts the lease a second time.
        for (HostClaim claim : claims.values()) {
            for (HostClaim.Owner run : dead) {
                claim.evict(run);
            }
        }
        boolean leaseIsAbandoned = abandoned.stream()
                .anyMatch(rival -> rival.role() == HostClaim.Role.MEMBER_WITH_LEASE
                        && rival.age().compareTo(HostClaim.VALIDITY) < 0);
        if (leaseIsAbandoned && lease.isPresent() && lease.get().renew()) {
            return Optional.empty();
        }
        // An answer from before the claims were written could have missed a run that took the lease since.
        Optional<HeldLease.Grant> grant =
                requested.equals(Optional.of(HeldLease.Grant.TAKEN)) ? requested : requestLease();
        return grant.filter(HeldLease.Grant.TAKEN::equals).map(_ -> new Taken(Optional.empty()));
    }

    private Optional<HeldLease.Grant> requestLease() throws InterruptedException {
        return lease.isPresent() ? Optional.of(lease.get().request()) : Optional.empty();
    }

    private Stream<HostClaim.Rival> rivals() {
        return claims.values().stream().flatMap(claim -> claim.rivals().stream());
    }

    private void claim(String host) throws InterruptedException {
        HostClaim old = claims.get(host);
        if (old != null && old.isHeld()) {
            return;
        }
        if (old != null) {
            claims.remove(host);
            old.release();
        }
        try {
            claims.put(host, hosts.claim(host, id, owner));
        } catch (Failure unavailable) {
            // The host does not count toward the majority.
        }
    }

    /** Records that the run is about to interrupt the member on this host. */
    void interrupting(String host) throws InterruptedException {
        claim(host);
        memberHosts.add(host);
        publishRoles();
    }

    private void publishRoles() throws InterruptedException {
        HostClaim.Role role = hasLease() ? HostClaim.Role.MEMBER_WITH_LEASE : HostClaim.Role.MEMBER;
        for (Map.Entry<String, HostClaim> claim : claims.entrySet()) {
            if (memberHosts.contains(claim.getKey())) {
                claim.getValue().setRole(role);
            }
        }
    }

    private boolean hasLease() {
        return lease.filter(HeldLease::isHeld).isPresent();
    }

    /** Whether the reservation still excludes all other runs. */
    boolean isIntact() {
        return hasLease()
                || MemberHosts.Found.isMajority(
                        found.stream()
                                .filter(host -> heldClaim(host.host()).isPresent())
                                .toList(),
                        cluster);
    }

    /** Returns the claim on a host, if it is still held. */
    Optional<HostClaim> heldClaim(String host) {
        return Optional.ofNullable(claims.get(host)).filter(HostClaim::isHeld);
    }

    void release() throws InterruptedException {
        // The claims go first: one that says that the run holds the lease must not outlast it.
        var _ = parallel.each(List.copyOf(claims.values()), claim -> {
            claim.release();
            return claim;
        });
        claims.clear();
        if (lease.isPresent()) {
            lease.get().release();
        }
    }
}
