package dev.rappel.engine.fleet;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What later observations of a cluster are compared with.
 *
 * @param services the services that have to keep working
 * @param clusterIds the clusters that its members belong to, as the services identify them
 * @param revision the inputs of its latest run; absent in the logs of older versions
 * @param footprint absent unless its latest run has ended and the hosts were observed afterwards
 */
public record ClusterBaseline(
        List<RunningService> services,
        Set<String> clusterIds,
        Optional<Revision> revision,
        Optional<Footprint> footprint) {
    static final ClusterBaseline NONE = new ClusterBaseline(List.of(), Set.of(), Optional.empty(), Optional.empty());

    public ClusterBaseline {
        services = List.copyOf(services);
        clusterIds = Set.copyOf(clusterIds);
    }
}
