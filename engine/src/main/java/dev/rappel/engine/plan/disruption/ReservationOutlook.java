package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.MemberHosts;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Predicts, without changing anything, whether a run will be able to reserve a cluster. */
public record ReservationOutlook(MemberHosts memberHosts, Hosts hosts) {
    /** A reservation that was renewed longer ago may be that of a killed run, whose member can stay down. */
    private static final Duration MAX_LIVE_AGE = HostClaim.RENEWAL.multipliedBy(3);

    /** Returns a warning if other runs cannot be excluded. */
    Optional<String> warning(MemberFinder finder, AffectedMember member, HostAccess host)
            throws Failure, InterruptedException {
        Optional<ServiceCluster> cluster = member.member().cluster(host);
        if (cluster.isEmpty()) {
            return Optional.of(notExcluded("its members are unknown"));
        }
        if (!cluster.get().needsReservation()
                || cluster.get().lease().filter(ClusterLease::isAvailable).isPresent()) {
            return Optional.empty();
        }
        List<MemberHosts.Found> found = memberHosts.find(finder, member, cluster.get());
        return MemberHosts.Found.isMajority(found, cluster.get())
                ? Optional.empty()
                : Optional.of(notExcluded("that needs the hosts of %d of its %d members in the inventory and reachable"
                        .formatted(cluster.get().majority(), cluster.get().size())));
    }

    private static String notExcluded(String why) {
        return "the cluster cannot be reserved, so another run could interrupt a second member: " + why;
    }

    /**
     * Whether a denial may be due to a member that another run is interrupting right now. This run then waits for that
     * one, and checks the guard again.
     */
    boolean endsWithAnotherRun(MemberFinder finder, GuardVerdict.Denied denied, AffectedMember member, HostAccess host)
            throws InterruptedException {
        boolean aboutPeers = denied.reason() == GuardVerdict.Reason.PEERS_UNHEALTHY
                || denied.reason() == GuardVerdict.Reason.TOO_FEW_MEMBERS;
        if (!aboutPeers || finder.calls().ledger().isResumed()) {
            return false;
        }
        try {
            Optional<ClusterLease> lease = member.member().cluster(host).flatMap(ServiceCluster::lease);
            return hosts.claims(member.host(), member.claimed()).stream()
                            .anyMatch(claim -> claim.age().compareTo(MAX_LIVE_AGE) < 0)
                    || (lease.isPresent()
                            && lease.get().remaining().compareTo(HostClaim.EXPIRY.minus(MAX_LIVE_AGE)) > 0);
        } catch (Failure unknown) {
            return false;
        }
    }
}
