package dev.rappel.engine.module;

import java.util.Optional;
import java.util.Set;

/**
 * What the engine needs to know to reserve a cluster for one run.
 *
 * @param size the number of members
 * @param hostNames names and addresses of the members, which help to find their hosts in the inventory
 * @param lease the service's own lock, which a run takes in addition to its claims on the members' hosts
 */
public record ServiceCluster(int size, Set<String> hostNames, Optional<ClusterLease> lease) {
    /** A cluster that has one member or is down, so that only the member's own host is claimed. */
    public static final ServiceCluster UNSHARED = new ServiceCluster(1, Set.of(), Optional.empty());

    public ServiceCluster {
        hostNames = Set.copyOf(hostNames);
    }

    public boolean needsReservation() {
        return size > 1;
    }

    public int majority() {
        return size / 2 + 1;
    }
}
